package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.runtime.commit.AbandonedTransactions;
import dev.millrace.streams.runtime.group.StandbyMembership;
import dev.millrace.streams.runtime.task.LocalTables;
import dev.millrace.streams.runtime.task.RestoreMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the standbys and warm-ups of one thread: opens and closes them as the group assigns them, and gives them a turn between those of the
 * tasks. A standby that loses its files or its position is opened again while the tasks keep running. The stream thread only, but for {@link #status}.
 */
final class Standbys implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Standbys.class);

    /** The longest turn. Following a change takes a fraction of the time of making it, so a standby keeps up beside busy tasks. */
    private static final long TURN_MS_MAX = 50;

    /** The wait for records that are known to exist. */
    private static final Duration FETCH_WAIT = Duration.ofMillis(5);

    private static final long RETRY_PAUSE_MS = 1_000;

    private final Engine engine;
    private final StandbyMembership membership;
    private final FrontEnd.TaskFactory factory;
    private final LocalTables tables;
    private final StandbyReader reader;
    private final AbandonedTransactions transactions;
    private final long acceptableLag;
    private final Map<TaskId, StandbyTask> open = new TreeMap<>();
    private final Map<TaskId, TaskGraph> promoted = new HashMap<>();
    private long retryAtMs = Long.MIN_VALUE;
    private long checkpointDueMs = Long.MIN_VALUE;
    private volatile StandbyStatus status = StandbyStatus.NONE;

    Standbys(
            Engine engine,
            int thread,
            int fetchBytes,
            StandbyMembership membership,
            FrontEnd.TaskFactory factory,
            LocalTables tables,
            Admin admin) {
        this.engine = engine;
        this.membership = membership;
        this.factory = factory;
        this.tables = tables;
        this.reader = new StandbyReader(engine, admin, engine.clients.standbyConsumer(thread, fetchBytes));
        this.transactions = new AbandonedTransactions(admin);
        this.acceptableLag = requireNonNull(engine.standbySettings).acceptableLag();
    }

    StandbyStatus status() {
        return status;
    }

    /** Closes the standbys that the thread has lost, but keeps those of its new tasks for {@link #take}. Call it after each poll. */
    void onPolled(TaskSlots tasks) {
        promoted.keySet().removeIf(id -> tasks.allRunning() || !tasks.has(id));
        membership.takeDepartedProducers(!tasks.allBuilt()).forEach(transactions::abort);
        for (StandbyTask standby : List.copyOf(open.values())) {
            if (!membership.followed().containsKey(standby.slot.id) && !tasks.has(standby.slot.id)) {
                attempt(standby, standby::checkpoint);
                drop(standby.slot.id);
            }
        }
    }

    /** Opens the new standbys. Another thread of this instance may have yet to close the same tables. */
    void openAssigned() throws InterruptedException {
        for (Map.Entry<TaskId, Set<TopicPartition>> each : membership.followed().entrySet()) {
            TaskId id = each.getKey();
            if (!open.containsKey(id) && engine.clock.nowMs() >= retryAtMs && !engine.state.isInUse(id)) {
                var standby = new StandbyTask(id, each.getValue(), factory, tables, engine.counters());
                open.put(id, standby);
                try {
                    reader.add(standby);
                } catch (DeliveryException | RetriableException e) {
                    onFailure(standby, e);
                } catch (RuntimeException e) {
                    drop(id);
                    throw e;
                }
            }
        }
        publish();
    }

    /** Removes a standby for its promotion. Returns null if the task has none here. */
    @Nullable
    StandbyTask take(TaskId id) {
        StandbyTask standby = open.remove(id);
        if (standby != null) {
            reader.remove(standby);
            promoted.put(id, standby.graph);
            publish();
        }
        return standby;
    }

    boolean awaitsTasks() {
        return membership.awaitsTasks();
    }

    boolean areBehind() {
        return open.values().stream().anyMatch(standby -> standby.lag().lag() > 0);
    }

    /**
     * Applies new records of the changelogs.
     *
     * @param briefly whether tasks restore, which is more urgent
     */
    void follow(boolean briefly) throws InterruptedException {
        if (open.isEmpty()) {
            return;
        }
        long startMs = engine.clock.nowMs();
        boolean more = read(briefly);
        while (more && !briefly && engine.clock.nowMs() - startMs < TURN_MS_MAX) {
            more = read(false);
        }
        maybeCheckpoint();
        publish();
        factory.observer().onStandbyUpdate(engine.clock.nowMs() - startMs);
    }

    /** Returns whether records came and others are left. */
    private boolean read(boolean briefly) throws InterruptedException {
        try {
            ConsumerRecords<byte[], byte[]> polled = reader.poll(!briefly && areBehind() ? FETCH_WAIT : Duration.ZERO);
            for (StandbyTask standby : List.copyOf(open.values())) {
                attempt(standby, () -> reader.apply(standby, polled));
                standby.measure(acceptableLag, engine.clock.nowMs());
            }
            RestoreMemory.keepWithin(
                    engine.state.budget(),
                    open.values().stream().flatMap(StandbyTask::loggedTables).toList());
            return !polled.isEmpty() && areBehind() && !tables.memoryIsUsedUp();
        } catch (InvalidOffsetException e) {
            for (StandbyTask standby : List.copyOf(open.values())) {
                if (!Collections.disjoint(standby.slot.changelogs, e.partitions())) {
                    onFailure(standby, e);
                }
            }
            return false;
        }
    }

    /** Keeps the unsaved rows few, since a promotion has to write or unpack them. A standby that is far behind writes larger files. */
    private void maybeCheckpoint() {
        long nowMs = engine.clock.nowMs();
        if (nowMs < checkpointDueMs) {
            return;
        }
        checkpointDueMs = nowMs + engine.stateSettings.checkpointIntervalMs();
        for (StandbyTask standby : List.copyOf(open.values())) {
            if (standby.hasCaughtUp(nowMs)) {
                attempt(
                        standby,
                        () -> standby.loggedTables()
                                .filter(table -> table.tail() >= LocalTables.BUSY_TAIL_MIN && !table.rows.isWriting())
                                .forEach(table -> table.checkpointInBackground(System.currentTimeMillis())));
            }
        }
    }

    /** Returns the lags for the group's leader. A standby that has caught up reports none. */
    Map<TaskId, StateLag> lags() {
        var lags = new HashMap<TaskId, StateLag>();
        open.forEach((id, standby) ->
                lags.put(id, hasCaughtUp(id) ? new StateLag(0, standby.lag().endSum()) : standby.lag()));
        return lags;
    }

    void onRebuild() {
        membership.onRebuild();
    }

    /** Returns the reason for a rebalance that has become due, or null. */
    @Nullable
    String takeRebalanceRequest(TaskSlots tasks) {
        if (tasks.allBuilt() && membership.takeHandOverRequest(!tasks.allRunning())) {
            return "a standby may be ahead of a rebuilt task";
        }
        return tasks.allRunning() && membership.takeRebalanceRequest(this::hasCaughtUp)
                ? "a warm-up may have caught up"
                : null;
    }

    private boolean hasCaughtUp(TaskId id) {
        StandbyTask standby = open.get(id);
        return standby != null && standby.hasCaughtUp(engine.clock.nowMs());
    }

    /** Handles each error that the thread would survive: the other standbys must still get their polled records. */
    private void attempt(StandbyTask standby, Runnable step) {
        try {
            step.run();
        } catch (DeliveryException | KafkaException e) {
            if (StreamThread.isBeyondRetry(e)) {
                throw e;
            }
            onFailure(standby, e);
        }
    }

    private void onFailure(StandbyTask standby, RuntimeException cause) {
        LOG.warn("A standby goes back to its last checkpoint: task={} cause={}", standby.slot.id, cause.getMessage());
        LOG.debug("Cause", cause);
        retryAtMs = engine.clock.nowMs() + RETRY_PAUSE_MS;
        drop(standby.slot.id);
    }

    private void drop(TaskId id) {
        StandbyTask standby = open.remove(id);
        if (standby != null) {
            reader.remove(standby);
            publish();
            standby.close();
        }
    }

    private void publish() {
        var tasks = new ArrayList<StandbyStatus.Task>();
        membership.followed().forEach((id, inputs) -> {
            StandbyTask standby = open.get(id);
            boolean warmUp = membership.isWarmUp(id);
            tasks.add(
                    standby == null
                            ? new StandbyStatus.Task(id, inputs, warmUp, Map.of(), -1)
                            : new StandbyStatus.Task(
                                    id,
                                    inputs,
                                    warmUp,
                                    standby.positions(),
                                    standby.lag().lag()));
        });
        var graphs = new HashMap<>(promoted);
        open.forEach((id, standby) -> graphs.put(id, standby.graph));
        status = new StandbyStatus(tasks, graphs, membership.unprotected());
    }

    /** The thread's last commit has written the checkpoints. */
    @Override
    public void close() {
        status = StandbyStatus.NONE;
        open.forEach((id, standby) -> Utils.closeQuietly(standby::close, "the standby of task " + id));
        open.clear();
        reader.close();
    }
}
