package dev.millrace.streams.testing;

import dev.millrace.streams.Topology;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.OperatorChain;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.process.progress.WatermarkTracker;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;

/** Runs the tasks of a topology at different speeds, with watermarks. The test decides when each task reads, commits and crashes. */
final class SkewedApplication {

    private static final Settings SETTINGS =
            Settings.parse(Map.of("application.id", "test", "bootstrap.servers", "none:0"));

    final Counters counters = new Counters();
    final TopicLog log = new TopicLog();
    final List<Task> tasks = new ArrayList<>();
    long nowMs;
    boolean inputIsFinite;

    private final TaskBlueprint blueprint;
    private final WatermarkPlan plan;
    private final int partitions;
    private final boolean exactlyOnce;
    private WatermarkTracker tracker;

    SkewedApplication(Topology topology, int partitions, boolean exactlyOnce, int cachedKeysMax) {
        var topics = new InternalTopics(SETTINGS.applicationId(), topology.plan());
        this.partitions = partitions;
        this.exactlyOnce = exactlyOnce;
        this.plan = topics.watermarkPlan().withPartitions(topic -> partitions);
        this.tracker = new WatermarkTracker(plan);
        this.blueprint = new TaskBlueprint(
                topics,
                SETTINGS.defaults(),
                SETTINGS.failurePolicy(),
                cachedKeysMax,
                counters,
                () -> Instant.ofEpochMilli(nowMs),
                GlobalStore::inMemory);
        for (SubTopology sub : topology.plan().subTopologies()) {
            IntStream.range(0, partitions).forEach(partition -> tasks.add(new Task(sub, partition)));
        }
    }

    void produce(String topic, int partition, String key, String value, long timestampMs) {
        log.append(new TopicPartition(topic, partition), Utils.utf8(key), Utils.utf8(value), timestampMs, null);
    }

    /** Returns the records of a topic as key=value. */
    List<String> read(String topic) {
        return log.of(topic).stream()
                .map(record -> Utils.utf8(record.key()) + "=" + Utils.utf8(record.value()))
                .toList();
    }

    /** Takes the offsets and then the ends. The action runs between the two. */
    void check(Runnable meanwhile) {
        Map<TopicPartition, OffsetAndMetadata> committed = committed();
        long betweenMs = nowMs;
        meanwhile.run();
        var ends = new HashMap<TopicPartition, Long>();
        committed
                .keySet()
                .forEach(partition ->
                        ends.put(partition, (long) log.of(partition).size()));
        tracker.onOffsets(committed, betweenMs, ends, false);
    }

    private Map<TopicPartition, OffsetAndMetadata> committed() {
        var committed = new HashMap<TopicPartition, OffsetAndMetadata>();
        tasks.forEach(task -> committed.putAll(task.committed));
        return committed;
    }

    /** Drops all that is not committed. */
    void restart() {
        tracker = new WatermarkTracker(plan);
        tasks.forEach(Task::crash);
    }

    /** Runs the tasks while the wall clock stands still, until nothing changes. */
    void settle(List<Task> running) {
        for (Map<TopicPartition, OffsetAndMetadata> before = Map.of(); !before.equals(committed()); ) {
            before = committed();
            check(() -> {});
            for (Task task : running) {
                task.process(Integer.MAX_VALUE);
                task.commit(() -> false);
            }
        }
    }

    /** Runs all tasks before and after a time without input. */
    void settleAfter(long timeMs) {
        settle(tasks);
        nowMs += timeMs;
        settle(tasks);
    }

    boolean isSettled() {
        Set<TopicPartition> passed = new HashSet<>(committed().keySet());
        passed.removeIf(partition -> !plan.topics().contains(partition.topic()));
        return WatermarkTracker.areSettled(plan, committed(), passed);
    }

    /** A task and its committed state. Without exactly-once, its output does not wait for the commit. */
    final class Task {

        private final SubTopology sub;
        private final int partition;
        private final StoredTables tables;
        private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        private final Map<TopicPartition, Long> positions = new HashMap<>();
        private final List<Runnable> uncommitted = new ArrayList<>();
        private StreamTask running;
        OperatorChain chain;

        Task(SubTopology sub, int partition) {
            this.sub = sub;
            this.partition = partition;
            this.tables = new StoredTables(log, partition);
            sub.sourceTopics()
                    .forEach(topic -> committed.put(
                            new TopicPartition(blueprint.topics().physical(topic), partition),
                            new OffsetAndMetadata(0)));
            crash();
        }

        void crash() {
            uncommitted.clear();
            committed.forEach((input, offset) -> positions.put(input, offset.offset()));
            var setup = new TaskSetup(
                    new TaskId(sub.id(), partition),
                    new HashMap<>(committed),
                    this::send,
                    counters,
                    tables,
                    plan,
                    LocalExchange.NONE,
                    MemoryAccount.unlimited());
            chain = new OperatorChain(sub, setup, blueprint);
            running = new StreamTask(setup, chain);
            tables.restore(chain.changelogs());
            chain.start();
        }

        /** Fetches all records, and processes some. */
        void process(int recordsMax) {
            positions.replaceAll((input, position) -> {
                List<ConsumerRecord<byte[], byte[]>> records = log.of(input);
                running.add(input, List.copyOf(records.subList(position.intValue(), records.size())));
                return (long) records.size();
            });
            running.step(nowMs, recordsMax, InputLag.NONE);
            chain.setFiniteInput(inputIsFinite);
            running.onWatermarks(tracker.byPartition(), positions::get);
        }

        /** Commits, unless calls are open. The time limits the results that a watermark releases. */
        void commit(BooleanSupplier timeIsUp) {
            if (!running.flush(timeIsUp) && !running.flush(() -> false)) {
                return;
            }
            uncommitted.forEach(Runnable::run);
            uncommitted.clear();
            positions.forEach((input, position) -> {
                long waiting = running.firstWaitingOffset(input);
                committed.put(
                        input,
                        new OffsetAndMetadata(
                                waiting >= 0 ? waiting : position,
                                chain.offsetMetadata().apply(running.partitionTimeMs(input))));
            });
        }

        /** Commits and moves the stores out of the memory. */
        void checkpoint() {
            commit(() -> false);
            tables.checkpoint(nowMs, true);
        }

        private void send(String topic, int to, byte[] key, byte[] value, long timestampMs, Headers headers) {
            var target = new TopicPartition(topic, to >= 0 ? to : log.partitionFor(topic, key, partitions));
            Runnable append = () -> log.append(target, key, value, timestampMs, headers);
            if (exactlyOnce || topic.endsWith("-changelog")) {
                uncommitted.add(append);
            } else {
                append.run();
            }
        }
    }
}
