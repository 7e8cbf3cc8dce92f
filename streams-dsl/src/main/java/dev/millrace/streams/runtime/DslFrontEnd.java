package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.InputPlan;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.record.topic.TypedSerde;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology of this library's own operators.
 *
 * @param globalStores by name; the global thread opens them before any task is built
 */
public record DslFrontEnd(Settings settings, InternalTopics topics, Map<String, GlobalStore> globalStores)
        implements FrontEnd {

    /** The assumed size of a changed entry, to convert the cache's size from bytes to entries. */
    private static final int ENTRY_BYTES = 128;

    public DslFrontEnd(Settings settings, InternalTopics topics) {
        this(settings, topics, new ConcurrentHashMap<>());
    }

    @Override
    public FrontEnd withNames(Map<String, String> renamed) {
        return new DslFrontEnd(settings, topics.withNames(renamed), globalStores);
    }

    /** Returns the sum of the timeouts in a task, since the result of one call may start the next. */
    @Override
    public long commitWaitMsMax() {
        return topics.plan().subTopologies().stream()
                .mapToLong(sub -> sub.nodes().stream()
                        .mapToLong(node -> node.step() instanceof StreamStep.MapAsync map
                                ? map.options().timeout().toMillis()
                                : 0)
                        .sum())
                .max()
                .orElse(0);
    }

    @Override
    public List<LocalRoute> localRoutes() {
        return LocalRoute.of(topics, settings.exactlyOnce());
    }

    /** A job that reads classes or a query's rows writes JSON with its schema in each record, or Avro. Other jobs may have readers without the codec. */
    @Override
    public String compression() {
        boolean hasTypes = topics.plan().subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .anyMatch(node -> node.step() instanceof RelationStep.Read
                        || (node.step() instanceof Step.Source source && source.valueSerde() instanceof TypedSerde));
        return hasTypes ? "lz4" : FrontEnd.super.compression();
    }

    @Override
    public boolean hasPersistentStores() {
        return !topics.globalTopics().isEmpty()
                || topics.plan().subTopologies().stream()
                        .anyMatch(sub -> !sub.stores().isEmpty());
    }

    @Override
    public TaskFactory taskFactory(String processId, int thread) {
        InputPlan inputs = topics.inputPlan();
        return setup -> new StreamTask(
                setup,
                topics.plan().subTopologies().get(setup.id().subTopology()),
                blueprint(setup.counters(), inputs));
    }

    @Override
    public @Nullable GlobalState globalState(Engine engine) {
        return topics.globalTopics().isEmpty()
                ? null
                : new GlobalTables(
                        engine, blueprint(engine.counters(), engine.inputPlan).withoutDeadLetters(), globalStores);
    }

    private TaskBlueprint blueprint(Counters counters, InputPlan inputs) {
        int cacheEntries = (int) Math.min(Integer.MAX_VALUE, settings.cacheBytes() / ENTRY_BYTES / settings.threads());
        return new TaskBlueprint(
                topics,
                settings.defaults(),
                settings.failurePolicy(),
                cacheEntries,
                counters,
                InstantSource.system(),
                store -> requireNonNull(globalStores.get(store.name())),
                inputs);
    }
}
