package dev.millrace.streams.runtime;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.task.FollowedChangelog;
import dev.millrace.streams.runtime.task.LocalTable;
import dev.millrace.streams.runtime.task.LocalTables;
import dev.millrace.streams.runtime.task.TaskSlot;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.table.ChangelogExtent;
import dev.millrace.streams.state.table.Checkpoint;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Owns the stores of a task that runs on another instance. They hold only committed changes, so they outlive the thread's aborts. The stream thread only. */
final class StandbyTask {

    /** Each commit of a busy task puts its standby behind for a moment, so having caught up counts for this long. */
    private static final long CAUGHT_UP_MS = 3_000;

    final TaskSlot slot;
    final TaskGraph graph;
    final Map<TopicPartition, FollowedChangelog> changelogs = new HashMap<>();

    private final LocalTables tables;
    private long caughtUpUntilMs = Long.MIN_VALUE;

    StandbyTask(
            TaskId id,
            Set<TopicPartition> inputs,
            FrontEnd.TaskFactory factory,
            LocalTables tables,
            Counters counters) {
        this.tables = tables;
        this.slot = new TaskSlot(id, true);
        slot.partitions.addAll(inputs);
        var offsets = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        inputs.forEach(partition -> offsets.put(partition, null));
        RecordCollector nowhere = (topic, partition, key, value, timestampMs, headers) -> {
            throw new StreamsException("The standby of task " + id + " can't write to topic " + topic
                    + ": a store must not log changes while it opens or restores.");
        };
        try {
            this.graph = factory.createStandby(
                    new TaskSetup(id, offsets, nowhere, counters, (topic, owner) -> tables.open(slot, topic, owner)));
        } catch (RuntimeException e) {
            tables.close(slot);
            throw e;
        }
        graph.changelogs().keySet().forEach(topic -> slot.changelogs.add(new TopicPartition(topic, id.partition())));
    }

    boolean followsInput() {
        return !Collections.disjoint(slot.changelogs, slot.partitions);
    }

    /**
     * Finds the offsets from which the stores continue.
     *
     * @param committed the group's offsets, if the standby {@link #followsInput}
     */
    void resume(ChangelogLookup lookup, Map<TopicPartition, Long> committed, boolean exactlyOnce)
            throws InterruptedException {
        Map<String, RestorableStore> stores = graph.changelogs();
        for (TopicPartition partition : slot.changelogs) {
            boolean isInput = slot.partitions.contains(partition);
            long limit = isInput
                    ? Math.max(committed.getOrDefault(partition, 0L), storedOffset(partition))
                    : ChangelogReader.LOG_END;
            RestorableStore store = requireNonNull(stores.get(partition.topic()));
            ChangelogExtent extent = lookup.extent(partition, limit, exactlyOnce);
            changelogs.put(partition, new FollowedChangelog(partition, store, tables.find(partition), isInput, extent));
        }
    }

    /** The group may not show the last commit of a task that has just left this instance. Its checkpoint is valid all the same. */
    private long storedOffset(TopicPartition changelog) {
        LocalTable table = tables.find(changelog);
        Checkpoint checkpoint = table == null ? null : table.storage.checkpoint();
        return checkpoint == null ? 0 : checkpoint.offset();
    }

    StateLag lag() {
        return changelogs.values().stream().map(FollowedChangelog::lag).reduce(StateLag.NONE, StateLag::plus);
    }

    void measure(long acceptableLag, long nowMs) {
        if (lag().lag() <= acceptableLag) {
            caughtUpUntilMs = nowMs + CAUGHT_UP_MS;
        }
    }

    boolean hasCaughtUp(long nowMs) {
        return nowMs < caughtUpUntilMs;
    }

    Stream<LocalTable> loggedTables() {
        return changelogs.values().stream().map(changelog -> changelog.table).filter(Objects::nonNull);
    }

    Map<TopicPartition, Long> positions() {
        return changelogs.values().stream()
                .collect(Collectors.toMap(changelog -> changelog.partition, FollowedChangelog::position));
    }

    /**
     * Builds the task on this standby's state, and ends the standby.
     *
     * @return the positions of the stores that the task keeps; none if it has new stores, which continue from their tables
     */
    Map<TopicPartition, FollowedChangelog> promote(FrontEnd.TaskFactory factory, TaskSlot active, TaskSetup setup) {
        StreamTask promoted = null;
        try {
            changelogs.values().forEach(changelog -> changelog.onEnd(true));
            promoted = factory.promote(graph, setup);
            active.built(promoted != null ? promoted : factory.create(setup));
        } finally {
            if (promoted == null) {
                release();
            } else {
                tables.pass(slot, active);
            }
        }
        return promoted == null ? Map.of() : changelogs;
    }

    /** Saves the stores, so that a later standby or task on this instance continues from here. */
    void checkpoint() {
        loggedTables()
                .filter(table -> table.tail() > 0)
                .forEach(table -> table.checkpoint(System.currentTimeMillis(), false));
    }

    void close() {
        try {
            changelogs.values().forEach(changelog -> changelog.onEnd(false));
        } finally {
            release();
        }
    }

    private void release() {
        try {
            graph.close();
        } finally {
            tables.close(slot);
        }
    }
}
