package dev.millrace.streams.process;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.plan.LocalRoute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of {@linkplain LocalRoute local routes} straight to the task that would read them, while one thread runs all tasks. The
 * writer's offsets and the reader's results are in one commit then, so the topic need not keep the record in between. One thread only.
 */
public final class LocalExchange {

    /** Has no routes, so threads may share it. */
    public static final LocalExchange NONE = new LocalExchange(List.of());

    private final Map<String, Bypass> byTopic = new LinkedHashMap<>();

    /** @param routes those of tables first */
    public LocalExchange(List<LocalRoute> routes) {
        for (LocalRoute route : routes) {
            List<Bypass> tables = route.tables().stream()
                    .map(table -> requireNonNull(byTopic.get(table)))
                    .toList();
            byTopic.put(route.topic(), new Bypass(route, tables));
        }
    }

    /** Returns the topics that records may bypass, in this run or in an earlier one. */
    public Set<String> topics() {
        return byTopic.keySet();
    }

    @Nullable
    Bypass bypassOf(String topic) {
        return byTopic.get(topic);
    }

    /** Sends all records through their topics again. */
    public void close() {
        byTopic.values().forEach(Bypass::close);
    }

    /**
     * Has the writers wait until their routes are open.
     *
     * @param tasks all tasks of the application, in the order of their ids. They may still be restoring
     */
    public void drain(List<StreamTask> tasks) {
        byTopic.values().forEach(bypass -> bypass.drain(tasks, byTopic.values()));
    }

    /**
     * Opens the routes that have drained.
     *
     * @param isFetched whether a partition's task runs, and has received all that was written before the call of {@link #drain}
     */
    public void open(Predicate<TopicPartition> isFetched) {
        for (Bypass bypass : byTopic.values()) {
            bypass.openIfDrained(isFetched);
        }
    }

    /** Returns whether a task has to wait: for a route to open, for a reader that takes no records, or for the rows of tables, which go before its records. */
    public boolean holds(StreamTask task, InputLag lag) {
        for (Bypass bypass : byTopic.values()) {
            if (bypass.holds(task, lag)) {
                return true;
            }
        }
        return false;
    }

    /** Ends the step that the readers have made within the steps of their writers. */
    public void afterSteps(long nowMs) {
        for (Bypass bypass : byTopic.values()) {
            bypass.afterSteps(nowMs);
        }
    }
}
