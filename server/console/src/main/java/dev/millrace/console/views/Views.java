package dev.millrace.console.views;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.peers.Peers;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.pipeline.declaration.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.utils.ThreadUtils;
import org.jspecify.annotations.Nullable;

/** Shares the result of each view among all requests. A query runs only while they arrive, and once at a time. Any thread. */
public final class Views implements AutoCloseable {

    private static final Duration AGE_MAX = Duration.ofSeconds(1);

    /** Each view has at most one thread, so a database that hangs holds up no other view. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(ThreadUtils.createThreadFactory("console-view-%d", true));

    private final Map<Key, Snapshot<ViewResult>> results = new ConcurrentHashMap<>();
    private final ConsoleContext context;

    /** @param index its place under {@code show:}, from 0 */
    public record Key(@Nullable String pipeline, int index, Pipeline.View view) {}

    public Views(ConsoleContext context) {
        this.context = context;
    }

    /** Returns the newest result at the deadline; empty while the first query is under way. */
    public Optional<Snapshot.Taken<ViewResult>> result(Key key, Deadline deadline) {
        return results.computeIfAbsent(
                        key, first -> new Snapshot<>(() -> read(key), AGE_MAX, threads, SharedCluster::nowMs))
                .get(deadline);
    }

    private ViewResult read(Key key) {
        return new ViewReader(context.worker()).read(key.view(), holder -> {
            var question =
                    new ViewQuestion(key.pipeline(), key.index(), key.view().query());
            Peers.Answers<ViewResult> answers =
                    new Peers(context).ask(List.of(holder), question, ViewReader.TIMEOUT.plusSeconds(1));
            return answers.values().isEmpty()
                    ? ViewResult.failed(answers.missing().get(0))
                    : answers.values().get(0);
        });
    }

    /** Forgets the results of all other views. */
    public void retain(Set<Pipeline.View> views) {
        results.keySet().removeIf(key -> !views.contains(key.view()));
    }

    /** Interrupts no query, since that would close the files of an embedded database. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
