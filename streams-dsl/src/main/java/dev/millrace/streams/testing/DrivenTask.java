package dev.millrace.streams.testing;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.memory.MemoryInput;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.OperatorChain;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A task of a {@link TopologyDriver}, with the parts that outlive it: its committed offsets and its local state. */
final class DrivenTask {

    final TaskId id;
    StoredTables tables;

    private final TaskBlueprint blueprint;
    private final RecordCollector collector;
    final Map<TopicPartition, MemoryInput> inputs = new HashMap<>();

    private @Nullable StreamTask task;
    private @Nullable OperatorChain chain;

    DrivenTask(TaskId id, List<TopicPartition> read, TopicLog log, TaskBlueprint blueprint, RecordCollector collector) {
        this.id = id;
        this.tables = new StoredTables(log, id.partition());
        this.blueprint = blueprint;
        this.collector = collector;
        read.forEach(partition -> inputs.put(partition, new MemoryInput(id, partition, log.of(partition))));
    }

    StreamTask task() {
        return requireNonNull(task, "The driver is closed.");
    }

    OperatorChain chain() {
        return requireNonNull(chain, "The driver is closed.");
    }

    /** Takes over the offsets of a previous topology's task that read the same partitions, and its local state if it had the same id. */
    void continueFrom(DrivenTask previous) {
        previous.inputs.forEach((partition, former) ->
                Optional.ofNullable(inputs.get(partition)).ifPresent(input -> input.rewind(former.committed())));
        if (previous.id.equals(id)) {
            tables = previous.tables;
        }
    }

    /** Builds the task at its committed state, without a limit on its memory. */
    void open() {
        open(MemoryAccount.unlimited());
    }

    void open(MemoryAccount memory) {
        var committed = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        inputs.forEach((partition, input) -> {
            input.rewind(input.committed());
            committed.put(partition, input.committed());
        });
        var setup = new TaskSetup(
                id, committed, collector, blueprint.counters(), tables, WatermarkPlan.NONE, LocalExchange.NONE, memory);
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

    boolean hasUnreadInput() {
        return inputs.values().stream().anyMatch(input -> input.lag() > 0);
    }

    /** Passes new records to the task and processes them. Returns whether there were any. */
    boolean step(long nowMs, InputLag lag) {
        inputs.forEach((partition, input) -> task().add(partition, input.take(input.lag())));
        return process(nowMs, lag);
    }

    boolean process(long nowMs, InputLag lag) {
        while (task().graph().isBackfilling()) {
            task().flush();
        }
        return task().step(nowMs, Integer.MAX_VALUE, lag) > 0;
    }

    /** Adds the committed offsets and the ends of the task's input partitions to the maps. */
    void describe(Map<TopicPartition, OffsetAndMetadata> offsets, Map<TopicPartition, Long> ends) {
        inputs.forEach((partition, input) -> {
            offsets.put(partition, Objects.requireNonNullElse(input.committed(), new OffsetAndMetadata(0)));
            ends.put(partition, (long) input.records.size());
        });
    }

    /** Marks the processed records of the flushed task as committed. */
    void commit() {
        inputs.values().forEach(input -> input.commit(task()));
    }
}
