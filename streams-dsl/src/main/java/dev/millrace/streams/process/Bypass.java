package dev.millrace.streams.process;

import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.record.RelationBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of one repartition topic from its writers straight to its readers. One thread only.
 *
 * <pre>
 *   CLOSED ── the thread has all tasks ──▶ DRAINING ── the topic is processed to its end ──▶ OPEN
 *      ▲                                                                                      │
 *      └───────────────────────────────── a task comes or goes ───────────────────────────────┘
 * </pre>
 *
 * <p>The writers wait while it drains, so no record overtakes one in the topic.
 */
final class Bypass {

    private enum State {
        CLOSED,
        DRAINING,
        OPEN
    }

    private record Input(StreamTask task, TopicPartition partition, InputQueue queue) {}

    private final LocalRoute route;

    /** The bypasses of the tables whose rows go before the records of this one. */
    private final List<Bypass> tables;

    private State state = State.CLOSED;
    private List<StreamTask> writers = List.of();

    /** By partition. */
    private List<Input> readers = List.of();

    private List<Input> tableInputs = List.of();

    /** The bypasses that the readers write to. */
    private List<Bypass> downstream = List.of();

    private int nextPartition;

    Bypass(LocalRoute route, List<Bypass> tables) {
        this.route = route;
        this.tables = tables;
    }

    void close() {
        enter(State.CLOSED, List.of());
    }

    void drain(List<StreamTask> tasks, Collection<Bypass> all) {
        enter(State.DRAINING, tasks);
        downstream = all.stream()
                .filter(other -> readers.stream().anyMatch(reader -> other.isWrittenBy(reader.task)))
                .toList();
    }

    private boolean isWrittenBy(StreamTask task) {
        return route.writers().contains(task.id().subTopology());
    }

    private void enter(State next, List<StreamTask> tasks) {
        state = next;
        writers = tasks.stream().filter(this::isWrittenBy).toList();
        readers = inputs(tasks, route.topic()::equals);
        tableInputs = inputs(tasks, route.tableInputs()::contains);
    }

    private static List<Input> inputs(List<StreamTask> tasks, Predicate<String> isWanted) {
        var inputs = new ArrayList<Input>();
        for (StreamTask task : tasks) {
            for (TopicPartition partition : task.partitions()) {
                if (isWanted.test(partition.topic())) {
                    inputs.add(new Input(task, partition, task.queue(partition)));
                }
            }
        }
        return inputs;
    }

    void openIfDrained(Predicate<TopicPartition> isFetched) {
        if (state == State.DRAINING
                && readers.stream()
                        .allMatch(reader -> isFetched.test(reader.partition)
                                && reader.task.unprocessed(reader.partition) == 0
                                && !reader.task.graph().isBackfilling())) {
            state = State.OPEN;
        }
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    boolean holds(StreamTask task, InputLag lag) {
        return writers.contains(task) && (!takesRecords() || awaitsRows(lag));
    }

    /** A reader passes its results on at once, so the bypasses downstream must take records too. */
    private boolean takesRecords() {
        return isOpen() && !hasFullReader() && downstream.stream().allMatch(Bypass::takesRecords);
    }

    private boolean hasFullReader() {
        for (Input reader : readers) {
            if (reader.task.graph().isFull()) {
                return true;
            }
        }
        return false;
    }

    private boolean awaitsRows(InputLag lag) {
        for (Bypass rows : tables) {
            if (lag.tablesLoading() || !rows.isOpen()) {
                return true;
            }
        }
        for (Input input : tableInputs) {
            if (input.task.buffered(input.partition) > 0 || lag.hasMore(input.partition)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the partition that a producer would choose. The bypass must be open. */
    TopicPartition partitionOf(byte @Nullable [] key) {
        if (readers.size() == 1) {
            return readers.get(0).partition;
        }
        int hash = key == null ? nextPartition++ : Utils.murmur2(key);
        return readers.get(Utils.toPositive(hash) % readers.size()).partition;
    }

    /** Has the reader of the record's partition process it at once. */
    void pass(LocalRecord record) {
        readers.get(record.partition()).queue.processBypassed(record);
    }

    /** Returns false if the rows have to be passed one by one. */
    boolean pass(RelationBatch batch) {
        return isOpen() && readers.size() == 1 && readers.get(0).queue.processBypassed(batch);
    }

    void afterSteps(long nowMs) {
        if (isOpen()) {
            for (Input reader : readers) {
                reader.task.afterStep(nowMs);
            }
        }
    }
}
