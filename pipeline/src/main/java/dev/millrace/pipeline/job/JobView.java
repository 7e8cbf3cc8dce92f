package dev.millrace.pipeline.job;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.runtime.Engine;
import dev.millrace.streams.state.StoreReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the inside of a job's instance on this worker. Its topology and dropped records stay after a failure. Any thread. */
public final class JobView {

    private final StreamsApplication application;
    private final Function<TopicLayout, JobTopology> topology;

    private @Nullable StoredText text;

    JobView(BuiltJob job) {
        this.application = job.application();
        this.topology = job.topology();
    }

    private TopicLayout topics() {
        return application.engine().map(Engine::topics).orElse(application.topics());
    }

    public JobTopology topology() {
        return topology.apply(topics());
    }

    /** Returns the sub-topology that reads a topic, which is the first part of its tasks' ids. */
    public Optional<Integer> subTopologyOf(String topic) {
        return Optional.ofNullable(topics().subTopologyOf(topic));
    }

    /** Returns the start of the ids of the instance's clients, once it has clients. */
    public Optional<String> clientIdPrefix() {
        return application.engine().map(engine -> engine.clients().clientId(""));
    }

    /** Returns the stores of the running tasks that can be read by key. */
    public Map<String, StoreReader.Kind> readableStores() {
        return application.threads().stream()
                .flatMap(thread -> thread.runningTasks().stream())
                .flatMap(task -> task.graph().storeReaders().stream())
                .collect(Collectors.toMap(StoreReader::name, StoreReader::kind, (first, same) -> first));
    }

    public List<DroppedRecords.Tally> dropped() {
        return application
                .engine()
                .map(engine -> engine.droppedRecords().tallies())
                .orElse(List.of());
    }

    /**
     * Asks each thread for the rows of a key in its running tasks. Cancel an answer that does not come.
     *
     * @param key null for some rows of any keys
     * @return answers that fail with a {@link dev.millrace.pipeline.PipelineException} if the text is no key of the store
     */
    public List<CompletableFuture<StoreRows>> lookUp(String store, @Nullable String key) {
        var lookup = new StoreLookup(store, key, text());
        return application.threads().stream()
                .filter(thread -> !thread.hasEnded())
                .map(thread -> thread.query(lookup::in))
                .toList();
    }

    private synchronized StoredText text() {
        if (text == null) {
            text = new StoredText();
        }
        return text;
    }
}
