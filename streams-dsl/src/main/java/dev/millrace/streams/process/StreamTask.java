package dev.millrace.streams.process;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.process.progress.Watermarks;
import dev.millrace.streams.state.table.Tables;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Runs a sub-topology on one partition: {@code add} takes records, {@code step} processes some of them, {@code flush} sends
 * the updates of its stores. It uses no client and no clock. One thread at a time.
 */
public final class StreamTask {

    public static final long NO_LIMIT = Long.MAX_VALUE;

    private final TaskId id;
    private final TaskGraph graph;
    private final Counters counters;
    private final InputMerge merge;
    private final Map<TopicPartition, InputQueue> byPartition = new HashMap<>();

    /**
     * Creates a task at its committed state.
     *
     * @param partitionTimesMs the highest event time committed for each input partition, -1 for new ones. Its keys are the
     *     task's input, by name on the broker
     */
    public StreamTask(
            TaskId id,
            SubTopology sub,
            TaskBlueprint blueprint,
            RecordCollector collector,
            Map<TopicPartition, Long> partitionTimesMs) {
        this(id, sub, blueprint, collector, partitionTimesMs, Tables.IN_MEMORY);
    }

    /** Creates a task whose stores use the given tables. */
    public StreamTask(
            TaskId id,
            SubTopology sub,
            TaskBlueprint blueprint,
            RecordCollector collector,
            Map<TopicPartition, Long> partitionTimesMs,
            Tables tables) {
        this(new TaskSetup(id, offsetsWith(partitionTimesMs), collector, blueprint.counters(), tables), sub, blueprint);
    }

    /** Creates a task that continues from its committed offsets. */
    public StreamTask(TaskSetup setup, SubTopology sub, TaskBlueprint blueprint) {
        this(setup, new OperatorChain(sub, setup, blueprint));
    }

    /** Creates a task with the operators of another front end. */
    public StreamTask(TaskSetup setup, TaskGraph graph) {
        this.id = setup.id();
        this.graph = graph;
        this.counters = setup.counters();
        setup.committed().forEach((partition, offset) -> {
            TaskGraph.Source source = graph.source(partition.topic());
            if (source == null) {
                throw new IllegalArgumentException("Task " + id + " does not read " + partition);
            }
            byPartition.put(
                    partition, new InputQueue(partition, source, graph.ruleOf(partition.topic()), offset, counters));
        });
        merge = new InputMerge(byPartition.values());
    }

    private static Map<TopicPartition, @Nullable OffsetAndMetadata> offsetsWith(
            Map<TopicPartition, Long> partitionTimesMs) {
        var offsets = new LinkedHashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        partitionTimesMs.forEach(
                (partition, timeMs) -> offsets.put(partition, new OffsetAndMetadata(0, OffsetMetadata.of(timeMs))));
        return offsets;
    }

    public TaskId id() {
        return id;
    }

    public TaskGraph graph() {
        return graph;
    }

    public Collection<TopicPartition> partitions() {
        return byPartition.keySet();
    }

    /** Adds polled records of an input partition, in the order of their offsets. */
    public void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        queue(partition).add(records);
        counters.consumed.add(records.size());
    }

    /** Returns whether neither the task nor the broker has a record left for it. */
    private boolean isCaughtUp(InputLag lag) {
        return byPartition.values().stream()
                .allMatch(queue -> queue.unprocessed() == 0 && !lag.isBehind(queue.partition));
    }

    /** Holds back the records from an offset on, until the limit is raised. A lower limit does not take back records that an earlier one let in. */
    public void limit(TopicPartition partition, long offset) {
        queue(partition).limit(offset);
    }

    /** Returns the number of added records that are not processed, including those beyond the limit. */
    public int unprocessed(TopicPartition partition) {
        return queue(partition).unprocessed();
    }

    /** Returns whether records wait beyond the limit. */
    public boolean holdsRecords(TopicPartition partition) {
        return unprocessed(partition) > buffered(partition);
    }

    /** Returns the number of records that the task may process next. */
    public int buffered(TopicPartition partition) {
        return queue(partition).size();
    }

    /** Processes up to {@code recordsMax} records, however long that takes. */
    public int step(long nowMs, int recordsMax, InputLag lag) {
        return step(nowMs, recordsMax, lag, () -> false);
    }

    /**
     * Processes up to {@code recordsMax} records.
     *
     * @param timeIsUp called after each record, so it must be cheap
     * @return the number of processed records; less than the maximum if the time is up or if the task waits for new records or open calls
     */
    public int step(long nowMs, int recordsMax, InputLag lag, BooleanSupplier timeIsUp) {
        if (graph.mayBeReplaying() && isCaughtUp(lag)) {
            graph.onCaughtUp();
        }
        graph.beforeStep();
        int processed = 0;
        while (processed < recordsMax && !graph.isFull()) {
            InputQueue queue = merge.next(lag, nowMs);
            if (queue == null) {
                break;
            }
            queue.processHead();
            processed += 1 + queue.processRun(recordsMax - processed - 1);
            if (timeIsUp.getAsBoolean()) {
                break;
            }
        }
        if (processed > 0) {
            counters.processed.add(processed);
        }
        afterStep(nowMs);
        return processed;
    }

    void afterStep(long nowMs) {
        byPartition.values().forEach(InputQueue::countBypassed);
        graph.afterStep(nowMs);
    }

    /**
     * Lets the operators whose input is idle or has ended close their windows. Call it between steps.
     *
     * @param caughtUpMs see {@link CaughtUpTimes#byPartition}
     * @param lastRecordMs the start of the time without input
     * @return false if the time was up before all were closed; a later call continues
     */
    public boolean closeWindows(Map<TopicPartition, Long> caughtUpMs, long lastRecordMs, BooleanSupplier timeIsUp) {
        List<TaskGraph.Input> inputs = byPartition.values().stream()
                .map(queue -> new TaskGraph.Input(
                        queue.partition.topic(),
                        caughtUpMs.getOrDefault(queue.partition, CaughtUpTimes.UNKNOWN),
                        queue.partitionTimeMs(),
                        queue.unprocessed() > 0))
                .toList();
        return graph.closeWindows(inputs, lastRecordMs, timeIsUp);
    }

    /**
     * Takes the watermarks that the task has reached. Its next flush closes windows by them.
     *
     * @param positions returns the offset of the next record to be added
     */
    public void onWatermarks(Map<TopicPartition, Watermarks> watermarks, ToLongFunction<TopicPartition> positions) {
        for (InputQueue queue : byPartition.values()) {
            TopicPartition partition = queue.partition;
            Watermarks known = watermarks.get(partition);
            long watermarkMs =
                    known == null ? EventClock.UNKNOWN : queue.watermarkMs(known, positions.applyAsLong(partition));
            graph.onWatermark(partition.topic(), watermarkMs, queue.partitionTimeMs());
        }
    }

    /** Sends the updates of all stores downstream and to the changelogs. Required before each commit. */
    public void flush() {
        flush(() -> false);
    }

    /**
     * Sends the updates of all stores in several calls. No record may be processed between them.
     *
     * @return false if the time was up before all updates were sent
     */
    public boolean flush(BooleanSupplier timeIsUp) {
        return graph.flush(timeIsUp);
    }

    /** Returns the offset at which a restarted task has to continue, or -1 if all records are processed. */
    public long firstWaitingOffset(TopicPartition partition) {
        return queue(partition).firstWaitingOffset();
    }

    /** Returns the highest event time of the partition's processed records, to be committed with the offset. */
    public long partitionTimeMs(TopicPartition partition) {
        return queue(partition).partitionTimeMs();
    }

    InputQueue queue(TopicPartition partition) {
        InputQueue queue = byPartition.get(partition);
        if (queue == null) {
            throw new IllegalArgumentException("Task " + id + " does not read " + partition);
        }
        return queue;
    }
}
