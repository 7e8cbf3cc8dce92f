package dev.millrace.streams.runtime;

import dev.millrace.rows.consumer.BlockCollector;
import dev.millrace.streams.operator.Caller;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.commit.DeliveredOffsets;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.input.InputLimits;
import dev.millrace.streams.runtime.input.InputStatus;
import dev.millrace.streams.runtime.input.OffsetReset;
import dev.millrace.streams.runtime.task.AssignedTask;
import dev.millrace.streams.runtime.task.FollowedChangelog;
import dev.millrace.streams.runtime.task.LocalTables;
import dev.millrace.streams.runtime.task.TaskSlot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of one thread. The input of a task is paused until the task runs. Each task, new or rebuilt after an error,
 * starts from its committed offsets and changelogs.
 */
final class TaskSlots {

    private static final Logger LOG = LoggerFactory.getLogger(TaskSlots.class);
    private static final Duration OFFSETS_WAIT = Duration.ofSeconds(1);

    final LocalExchange exchange;
    final MemoryAccount memory;

    private final Engine engine;
    private final Consumer<byte[], byte[]> consumer;
    private final OffsetReset offsetReset;
    private final ChangelogReader changelogs;
    private final LocalTables tables;
    private final FrontEnd.TaskFactory factory;
    private final Map<TaskId, TaskSlot> slots = new TreeMap<>();
    private final Map<TopicPartition, TaskSlot> byPartition = new HashMap<>();
    private InputLimits limits = InputLimits.NONE;
    private Stepping stepping = Stepping.NONE;
    private long generation;
    private List<TaskSlot> running = List.of();
    private volatile List<StreamTask> runningTasks = List.of();
    private volatile List<AssignedTask> assignedTasks = List.of();

    TaskSlots(
            Engine engine,
            FrontEnd.TaskFactory factory,
            Consumer<byte[], byte[]> consumer,
            OffsetReset offsetReset,
            ChangelogReader changelogs,
            LocalTables tables) {
        this.tables = tables;
        this.memory = tables.memory;
        this.engine = engine;
        this.consumer = consumer;
        this.offsetReset = offsetReset;
        this.changelogs = changelogs;
        this.exchange = new LocalExchange(engine.localRoutes);
        this.factory = factory;
    }

    int size() {
        return slots.size();
    }

    List<TaskSlot> running() {
        return running;
    }

    List<StreamTask> runningTasks() {
        return runningTasks;
    }

    boolean any(Predicate<TaskGraph> condition) {
        return runningTasks.stream().map(StreamTask::graph).anyMatch(condition);
    }

    InputLimits limits() {
        return limits;
    }

    /** Sets how far the tasks may read, also those that start later. */
    void limit(InputLimits nextLimits, Stepping nextStepping) {
        limits = nextLimits;
        stepping = nextStepping;
        runningTasks.forEach(this::applyLimits);
    }

    /**
     * Passes a query's last tick to tasks that take no steps. The others have it from their leader, which must learn of this instance's start
     * before the roll call ends. Otherwise a second tick would rewrite the first load.
     */
    void followTicks() {
        if (engine.ticks != null) {
            long tickMs = engine.ticks.lastTickMs(System.currentTimeMillis());
            if (stepping == Stepping.NONE) {
                runningTasks.forEach(task -> task.graph().setTick(tickMs));
            }
        }
    }

    private void applyLimits(StreamTask task) {
        task.partitions().forEach(partition -> task.limit(partition, limits.of(partition)));
        task.graph().setStepping(stepping);
    }

    /** Returns whether records wait beyond the limits. */
    boolean holdRecords() {
        return runningTasks.stream().anyMatch(task -> task.partitions().stream().anyMatch(task::holdsRecords));
    }

    /** Returns whether the tasks have processed their partitions up to these offsets. All tasks must be running. */
    boolean haveReached(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> {
            TaskSlot slot = byPartition.get(end.getKey());
            return slot == null || nextOffset(slot.task(), end.getKey()) >= end.getValue();
        });
    }

    /** Returns the offset at which a restarted task would continue. */
    long nextOffset(StreamTask task, TopicPartition partition) {
        long waiting = task.firstWaitingOffset(partition);
        return waiting >= 0 ? waiting : consumer.position(partition);
    }

    /** Returns how long the thread may wait before it looks for the results of calls, or {@link Caller#NO_CALLS}. */
    long callWaitMs() {
        long waitMs = Caller.NO_CALLS;
        for (StreamTask task : runningTasks) {
            waitMs = Math.min(waitMs, task.graph().callWaitMs());
        }
        return waitMs;
    }

    boolean hasOpenCalls() {
        return callWaitMs() != Caller.NO_CALLS;
    }

    /** Returns whether an operator has asked for a commit. */
    boolean commitRequested() {
        return any(TaskGraph::commitRequested);
    }

    /** Returns an estimate of the heap that the next commit frees outside the stores. */
    long heldBytes() {
        return runningTasks.stream().mapToLong(task -> task.graph().heldBytes()).sum();
    }

    List<AssignedTask> assignedTasks() {
        return assignedTasks;
    }

    /** Returns whether one of the partitions belongs to a task that is built already, as after a topic has grown. */
    boolean extendsBuiltTask(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .map(engine::taskOf)
                .map(slots::get)
                .anyMatch(slot -> slot != null && !slot.pending());
    }

    void assigned(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            TaskSlot slot = slots.computeIfAbsent(engine.taskOf(partition), TaskSlot::new);
            slot.partitions.add(partition);
            byPartition.put(partition, slot);
            onTasksChanged();
        }
        consumer.pause(partitions);
        refresh();
    }

    /** Removes the tasks of partitions that were assigned to another member. */
    void removed(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            TaskSlot slot = byPartition.remove(partition);
            if (slot != null) {
                drop(slot);
                slot.partitions.remove(partition);
                if (slot.partitions.isEmpty()) {
                    slots.remove(slot.id);
                }
            }
        }
        refresh();
    }

    /** Drops all uncommitted work. */
    void reset() {
        for (TaskSlot slot : slots.values()) {
            drop(slot);
        }
        consumer.pause(byPartition.keySet());
        refresh();
    }

    /** Closes all tasks at the end of the thread. */
    void close() {
        removed(List.copyOf(byPartition.keySet()));
    }

    private void drop(TaskSlot slot) {
        onTasksChanged();
        try {
            changelogs.remove(slot.restoring);
            slot.backToPending();
        } finally {
            tables.close(slot);
        }
    }

    private void onTasksChanged() {
        generation++;
        exchange.close();
    }

    /** Returns a number that grows whenever a task is assigned, built or dropped. */
    long generation() {
        return generation;
    }

    boolean has(TaskId id) {
        return slots.containsKey(id);
    }

    /** Returns the lags of the tasks that have learnt the ends of their changelogs. */
    Map<TaskId, StateLag> stateLags(DeliveredOffsets delivered) {
        var lags = new HashMap<TaskId, StateLag>();
        for (TaskSlot slot : slots.values()) {
            for (TopicPartition changelog : slot.changelogs) {
                StateLag restored = changelogs.lagOf(changelog);
                if (restored != null) {
                    long written = slot.committed.getOrDefault(changelog, delivered.next(changelog));
                    lags.merge(
                            slot.id,
                            new StateLag(restored.lag(), Math.max(restored.endSum(), written)),
                            StateLag::plus);
                }
            }
            slot.reportedLag = lags.computeIfAbsent(slot.id, rebuilding -> slot.reportedLag);
        }
        return lags;
    }

    boolean allBuilt() {
        return slots.values().stream().noneMatch(TaskSlot::pending);
    }

    /** Returns all tasks, which must be built, in the order of their ids. */
    List<StreamTask> builtTasks() {
        return slots.values().stream().map(TaskSlot::task).toList();
    }

    boolean isRunning(TopicPartition partition) {
        TaskSlot slot = byPartition.get(partition);
        return slot != null && slot.running();
    }

    boolean allRunning() {
        return running.size() == slots.size();
    }

    /**
     * Builds the pending tasks at their committed offsets. They stay pending while the broker doesn't return the offsets.
     */
    void buildPending(ProducerSession session, @Nullable Standbys standbys) {
        var pending = slots.values().stream().filter(TaskSlot::pending).toList();
        if (pending.isEmpty()) {
            return;
        }
        var partitions = new HashSet<TopicPartition>();
        pending.forEach(slot -> partitions.addAll(slot.partitions));
        Map<TopicPartition, OffsetAndMetadata> committed;
        try {
            committed = consumer.committed(partitions, OFFSETS_WAIT);
        } catch (TimeoutException e) {
            LOG.debug("Committed offsets are not known yet: tasks={}", pending.size(), e);
            return;
        }
        offsetReset.apply(new NoOffsetForPartitionException(partitions.stream()
                .filter(partition -> committed.get(partition) == null)
                .toList()));
        for (TaskSlot slot : pending) {
            build(slot, committed, session, standbys);
        }
        onTasksChanged();
        refresh();
    }

    /** Marks changelogs as completely read. */
    void restored(Set<TopicPartition> done) {
        if (done.isEmpty()) {
            return;
        }
        for (TaskSlot slot : slots.values()) {
            if (slot.restoring.removeAll(done) && slot.running()) {
                start(slot);
            }
        }
        refresh();
    }

    /** @param blocks null if the consumer makes none */
    void add(ConsumerRecords<byte[], byte[]> polled, @Nullable BlockCollector blocks) {
        for (TopicPartition partition : polled.partitions()) {
            TaskSlot slot = byPartition.get(partition);
            if (slot == null || !slot.running()) {
                continue;
            }
            StreamTask task = slot.task();
            List<ConsumerRecord<byte[], byte[]>> records = polled.records(partition);
            task.add(partition, blocks == null ? records : blocks.unwrap(partition, records));
            slot.lastFetched.put(partition, records.get(records.size() - 1).offset());
            if (task.unprocessed(partition) > engine.settings.bufferedRecordsPerPartition()) {
                consumer.pause(Set.of(partition));
            }
        }
    }

    /** Returns the records that wait in the tasks and at the brokers, by the consumer's last fetches; -1 if that is not known. Results that wait for a position count too. */
    long lag() {
        long lag = 0;
        for (TaskSlot slot : running) {
            lag += slot.task().graph().changesAwaitingPosition();
            for (TopicPartition partition : slot.partitions) {
                OptionalLong unread = consumer.currentLag(partition);
                if (unread.isEmpty()) {
                    return -1;
                }
                lag += unread.getAsLong() + slot.task().unprocessed(partition);
            }
        }
        return allRunning() ? lag : -1;
    }

    /** Passes the watermarks of their partitions to the running tasks. */
    void onWatermarks(InputStatus input) {
        for (StreamTask task : runningTasks) {
            task.graph().setFiniteInput(input.finite());
            task.onWatermarks(input.watermarks(), consumer::position);
        }
    }

    /** Resumes fetching for partitions whose full buffers have been processed. */
    void resumeDrained() {
        Set<TopicPartition> paused = consumer.paused();
        if (paused.isEmpty()) {
            return;
        }
        var drained = new ArrayList<TopicPartition>();
        for (TopicPartition partition : paused) {
            TaskSlot slot = byPartition.get(partition);
            if (slot != null
                    && slot.running()
                    && slot.task().unprocessed(partition) <= engine.settings.bufferedRecordsPerPartition()) {
                drained.add(partition);
            }
        }
        consumer.resume(drained);
    }

    private void build(
            TaskSlot slot,
            Map<TopicPartition, OffsetAndMetadata> committed,
            ProducerSession session,
            @Nullable Standbys standbys) {
        var offsets = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        consumer.pause(slot.partitions);
        for (TopicPartition partition : slot.partitions) {
            OffsetAndMetadata offset = committed.get(partition);
            offsets.put(partition, offset);
            if (offset != null) {
                consumer.seek(partition, offset);
                slot.onCommitted(partition, offset);
                engine.inputGaps().onOffsets();
            }
        }
        var setup = new TaskSetup(
                slot.id,
                offsets,
                session,
                engine.counters(),
                (topic, owner) -> tables.open(slot, topic, owner),
                engine.watermarkPlan.withPartitions(
                        topic -> consumer.partitionsFor(topic).size()),
                exchange,
                memory);
        StandbyTask standby = standbys == null ? null : standbys.take(slot.id);
        if (standby == null) {
            slot.built(factory.create(setup));
        }
        Map<TopicPartition, FollowedChangelog> followed =
                standby == null ? Map.of() : standby.promote(factory, slot, setup);
        tables.resumeUnlogged(slot);
        slot.task().graph().changelogs().forEach((topic, store) -> {
            var changelog = new TopicPartition(topic, slot.id.partition());
            // An input topic that serves as a changelog is restored only as far as it was processed.
            long end = slot.partitions.contains(changelog)
                    ? slot.committed.getOrDefault(changelog, 0L)
                    : ChangelogReader.LOG_END;
            slot.changelogs.add(changelog);
            slot.restoring.add(changelog);
            session.delivered.reset(changelog);
            changelogs.add(changelog, store, tables.find(changelog), followed.get(changelog), end);
        });
        if (slot.running()) {
            start(slot);
        }
    }

    private void start(TaskSlot slot) {
        applyLimits(slot.task());
        slot.task().graph().start();
        consumer.resume(slot.partitions);
    }

    private void refresh() {
        running = slots.values().stream().filter(TaskSlot::running).toList();
        runningTasks = running.stream().map(TaskSlot::task).toList();
        assignedTasks = slots.values().stream().map(TaskSlot::describe).toList();
    }
}
