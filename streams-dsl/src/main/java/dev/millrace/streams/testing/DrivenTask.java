package dev.millrace.streams.testing;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.OperatorChain;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A task of a {@link TopologyDriver}, with the parts that outlive it: its committed offsets and its local state. */
final class DrivenTask {

    final TaskId id;
    StoredTables tables;

    private final TopicLog log;
    private final TaskBlueprint blueprint;
    private final RecordCollector collector;
    private final Map<TopicPartition, @Nullable OffsetAndMetadata> committed = new HashMap<>();
    /** The offset of the next record to pass to the task. */
    private final Map<TopicPartition, Integer> positions = new HashMap<>();

    private @Nullable StreamTask task;
    private @Nullable OperatorChain chain;

    DrivenTask(
            TaskId id, List<TopicPartition> inputs, TopicLog log, TaskBlueprint blueprint, RecordCollector collector) {
        this.id = id;
        this.tables = new StoredTables(log, id.partition());
        this.log = log;
        this.blueprint = blueprint;
        this.collector = collector;
        inputs.forEach(partition -> committed.put(partition, null));
    }

    StreamTask task() {
        return requireNonNull(task, "The driver is closed.");
    }

    OperatorChain chain() {
        return requireNonNull(chain, "The driver is closed.");
    }

    /** Takes over the offsets of a previous topology's task that read the same partitions, and its local state if it had the same id. */
    void continueFrom(DrivenTask previous) {
        committed.replaceAll((partition, offset) -> previous.committed.getOrDefault(partition, offset));
        if (previous.id.equals(id)) {
            tables = previous.tables;
        }
    }

    /** Builds the task at its committed state. */
    void open() {
        committed.forEach((partition, offset) -> positions.put(partition, offset == null ? 0 : (int) offset.offset()));
        var setup = new TaskSetup(id, new HashMap<>(committed), collector, blueprint.counters(), tables);
        var built = new OperatorChain(blueprint.topics().plan().subTopology(id.subTopology()), setup, blueprint);
        chain = built;
        task = new StreamTask(setup, built);
        tables.restore(built.changelogs());
        built.start();
    }

    void close() {
        if (task != null) {
            task.graph().close();
            task = null;
            chain = null;
        }
    }

    boolean reads(TopicPartition partition) {
        return positions.containsKey(partition);
    }

    boolean hasUnreadInput() {
        return positions.entrySet().stream()
                .anyMatch(at -> at.getValue() < log.of(at.getKey()).size());
    }

    /** Passes new records to the task and processes them. Returns whether there were any. */
    boolean step(long nowMs, InputLag lag) {
        positions.replaceAll((partition, position) -> {
            List<ConsumerRecord<byte[], byte[]>> records = log.of(partition);
            task().add(partition, List.copyOf(records.subList(position, records.size())));
            return records.size();
        });
        return process(nowMs, lag);
    }

    /** Passes the next record of a partition to the task and processes it. */
    void stepOne(TopicPartition partition, long nowMs, InputLag lag) {
        int position = positions.merge(partition, 1, Integer::sum) - 1;
        task().add(partition, List.of(log.of(partition).get(position)));
        process(nowMs, lag);
    }

    private boolean process(long nowMs, InputLag lag) {
        while (task().graph().isBackfilling()) {
            task().flush();
        }
        return task().step(nowMs, Integer.MAX_VALUE, lag) > 0;
    }

    /** Adds the committed offsets and the ends of the task's input partitions to the maps. */
    void describe(Map<TopicPartition, OffsetAndMetadata> offsets, Map<TopicPartition, Long> ends) {
        committed.forEach((partition, offset) -> {
            offsets.put(partition, offset == null ? new OffsetAndMetadata(0) : offset);
            ends.put(partition, (long) log.of(partition).size());
        });
    }

    /** Marks the processed records of the flushed task as committed. */
    void commit() {
        StreamTask running = task();
        positions.forEach((partition, position) -> {
            long waiting = running.firstWaitingOffset(partition);
            String metadata = running.graph().offsetMetadata(running.partitionTimeMs(partition));
            committed.put(partition, new OffsetAndMetadata(waiting >= 0 ? waiting : position, metadata));
        });
    }
}
