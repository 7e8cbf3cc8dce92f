package dev.millrace.pipeline.sql;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.Defaults;
import dev.millrace.streams.process.FailurePolicy;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import dev.millrace.streams.process.progress.QueryClock;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.TableStorage;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Runs the topology of a query with one partition of state, beside any job and from empty stores. Records
 * bypass the repartition topics. No clock runs, so the query must have no grace period. One thread.
 */
public final class QueryTasks {

    private final List<StreamTask> tasks = new ArrayList<>();
    private final Map<TopicPartition, StreamTask> readers = new HashMap<>();
    private final List<ByteTable> tables = new ArrayList<>();
    private final Counters counters = new Counters();

    private final MemoryAccount memory;

    /**
     * Builds the tasks.
     *
     * @param allowance takes the bytes that pending results and the recent rows of the stores use, and returns those that they may use
     * @param output receives the records of the result and of the changelogs
     */
    public QueryTasks(
            TopologyPlan plan,
            Set<TopicPartition> inputs,
            FailureResponse onBadRow,
            Supplier<TableStorage> storages,
            LongUnaryOperator allowance,
            RecordCollector output) {
        this.memory = new MemoryAccount(
                () -> tables.stream().mapToLong(ByteTable::memoryBytes).sum(), allowance);
        var topics = new InternalTopics("query", plan);
        var exchange = new LocalExchange(LocalRoute.of(topics, true));
        if (!exchange.topics().containsAll(topics.repartitionTopics())) {
            throw new IllegalStateException("Records can't bypass " + topics.repartitionTopics());
        }
        var policy = new FailurePolicy(onBadRow, onBadRow, onBadRow, null);
        Tables stores = (changelog, owner) -> open(storages.get(), owner);
        var blueprint = new TaskBlueprint(topics, Defaults.NONE, policy, 0, counters);
        List<TopicPartition> all = new ArrayList<>(inputs);
        exchange.topics().forEach(topic -> all.add(new TopicPartition(topic, 0)));
        for (SubTopology sub : plan.subTopologies()) {
            Set<String> read = sub.sourceTopics().stream().map(topics::physical).collect(Collectors.toSet());
            Map<Integer, Map<TopicPartition, @Nullable OffsetAndMetadata>> byTask = new TreeMap<>();
            all.stream()
                    .filter(each -> read.contains(each.topic()))
                    .forEach(each -> byTask.computeIfAbsent(each.partition(), absent -> new HashMap<>())
                            .put(each, null));
            byTask.forEach((number, offsets) -> {
                var setup = new TaskSetup(
                        new TaskId(sub.id(), number),
                        offsets,
                        output,
                        counters,
                        stores,
                        WatermarkPlan.NONE,
                        exchange,
                        memory);
                var task = new StreamTask(setup, sub, blueprint);
                task.graph().start();
                task.partitions().forEach(partition -> readers.put(partition, task));
                tasks.add(task);
            });
        }
        exchange.drain(tasks);
        exchange.open(partition -> true);
    }

    private ByteTable open(TableStorage storage, TableOwner owner) {
        var table = new ByteTable(storage, owner);
        tables.add(table);
        return table;
    }

    /** Sets the times that {@code now()} has for all records. Call it before the first one. */
    public void setTimes(QueryClock.Times times) {
        for (StreamTask task : tasks) {
            task.graph().setStepTime(times.nowMs());
            task.graph().setTick(times.tickMs());
        }
        flush(false);
    }

    public void process(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        StreamTask task = requireNonNull(readers.get(partition));
        task.add(partition, records);
        try {
            task.step(0, Integer.MAX_VALUE, InputLag.NONE);
        } catch (RecordFailedException e) {
            long offset =
                    records.get(records.size() - task.buffered(partition) - 1).offset();
            throw failure("record " + partition.partition() + ":" + offset + " of topic " + partition.topic(), e);
        }
    }

    /**
     * Sends the changes of the result that operators hold back.
     *
     * @param complete whether all input has been processed. Before that, a failing row may be an intermediate one
     */
    public void flush(boolean complete) {
        try {
            for (StreamTask task : tasks) {
                task.graph().afterStep(0);
                task.flush();
                while (complete && task.graph().hasDeferredWork()) {
                    task.graph().beforeCommit();
                    task.flush();
                }
                if (complete) {
                    task.closeWindows(
                            task.partitions().stream().collect(toMap(each -> each, each -> CaughtUpTimes.END)),
                            0,
                            () -> false);
                    task.flush();
                }
            }
        } catch (RecordFailedException e) {
            throw failure("a computed row", e);
        }
    }

    /** The engine's own line names the settings of a job. */
    private static PipelineException failure(String row, RecordFailedException error) {
        return new PipelineException("the query fails on " + row + ": "
                + Objects.requireNonNullElse(error.getCause(), error).getMessage());
    }

    /** Flushes if operators hold many changes, and moves the recent rows of the stores to their storages if the memory is full. */
    public void limitMemory() {
        boolean isFull = memory.measureExcess() > 0;
        if (isFull || tasks.stream().anyMatch(task -> task.graph().commitRequested())) {
            flush(false);
        }
        if (isFull) {
            tables.forEach(table -> table.checkpoint(Uuid.ZERO_UUID, 0, 0, true));
        }
    }

    public long badRows() {
        return counters.failed.sum();
    }
}
