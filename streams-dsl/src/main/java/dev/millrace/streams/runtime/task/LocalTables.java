package dev.millrace.streams.runtime.task;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.config.StateSettings;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.DeliveredOffsets;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.TableOwner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Owns the tables of one thread's tasks: writes their checkpoints, and keeps them within the thread's share of the memory. */
public final class LocalTables {

    /** A shorter tail, summed over the thread's tables, is replayed in a fraction of a second. */
    public static final long BUSY_TAIL_MIN = 50_000;
    /** Idle tables get checkpoints too, so that these don't outlive the changelog's tombstones. */
    static final long REFRESH_INTERVAL_MS = 600_000;

    private static final long CLEANUP_INTERVAL_MS = 10_000;

    public final MemoryAccount memory;
    private final StateDirectory directory;
    private final StateSettings settings;
    private final Clock clock;
    private final List<LocalTable> tables = new ArrayList<>();
    private long checkpointAtMs;
    private long unloggedAtMs;
    private long refreshedAtMs;
    private long cleanedAtMs;

    public LocalTables(StateDirectory directory, MemoryBudget.Share share, StateSettings settings, Clock clock) {
        this.directory = directory;
        this.memory = new MemoryAccount(this::memoryBytes, share::allowance);
        this.settings = settings;
        this.clock = clock;
        checkpointAtMs = clock.nowMs();
        unloggedAtMs = checkpointAtMs;
        refreshedAtMs = checkpointAtMs;
        cleanedAtMs = checkpointAtMs;
    }

    /** Opens a table, or takes over the open files of the task's standby. */
    public ByteTable open(TaskSlot slot, @Nullable String topic, TableOwner owner) {
        LocalTable ofStandby = topic == null ? null : find(new TopicPartition(topic, slot.id.partition()));
        if (ofStandby != null && ofStandby.slot.standby) {
            ofStandby.checkpoint(System.currentTimeMillis(), false);
            var successor = new LocalTable(slot, ofStandby.changelog, ofStandby.storage, owner);
            Collections.replaceAll(tables, ofStandby, successor);
            return successor.rows;
        }
        LocalTable table = topic == null
                ? new LocalTable(slot, null, directory.openUnlogged(owner.name(), slot.id), owner)
                : new LocalTable(
                        slot, new TopicPartition(topic, slot.id.partition()), directory.open(topic, slot.id), owner);
        tables.add(table);
        return table.rows;
    }

    /** Passes the tables of a standby, with their stores, to its task. */
    public void pass(TaskSlot standby, TaskSlot task) {
        tables.stream().filter(table -> table.slot == standby).forEach(table -> table.slot = task);
    }

    /** Lets the tables without a changelog of a newly built task continue from their checkpoints. */
    public void resumeUnlogged(TaskSlot slot) {
        tables.stream()
                .filter(table -> table.slot == slot && table.changelog == null)
                .forEach(LocalTable::resumeUnlogged);
    }

    /** Returns null if the changelog's store uses no table. */
    public @Nullable LocalTable find(TopicPartition changelog) {
        return tables.stream()
                .filter(table -> changelog.equals(table.changelog))
                .findAny()
                .orElse(null);
    }

    /** Closes the tables of a task, and drops their changes since the last checkpoint. */
    public void close(TaskSlot slot) {
        List<LocalTable> closing =
                tables.stream().filter(table -> table.slot == slot).toList();
        tables.removeAll(closing);
        memory.measureExcess(); // Other threads may use the memory now.
        for (LocalTable table : closing) {
            Utils.closeQuietly(table.storage, "a table of task " + slot.id);
            table.rows.dropPacked();
        }
    }

    /** Fails if a table was lost, even if a query or a user's processor has caught the first error. */
    public void requireIntact() {
        tables.stream().filter(table -> !table.slot.standby).forEach(table -> table.storage.requireOpen());
    }

    public boolean memoryIsUsedUp() {
        return memory.measureExcess() > 0 || memory.isFull();
    }

    /**
     * Writes the checkpoints that are due. No table may have an uncommitted change.
     *
     * @param closing whether tasks are about to close, so that no tail should remain
     */
    public void onCommit(DeliveredOffsets delivered, boolean closing) {
        for (LocalTable table : tables) {
            if (table.slot.standby) {
                continue;
            }
            TopicPartition changelog = table.changelog;
            if (changelog == null) {
                table.advance(table.slot.committedSum());
            } else if (table.slot.running()) {
                table.advance(
                        table.slot.partitions.contains(changelog)
                                ? table.slot.committed.getOrDefault(changelog, 0L)
                                : delivered.next(changelog));
            }
        }
        if (memoryIsUsedUp()) {
            evict();
        }
        memory.onCommit();
        for (LocalTable table : tables) {
            if (table.isSpilled()) {
                table.checkpoint(System.currentTimeMillis(), false);
            }
        }
        long nowMs = clock.nowMs();
        if (closing || nowMs - unloggedAtMs >= settings.checkpointIntervalMs()) {
            checkpointUnlogged(closing);
        }
        boolean refresh = nowMs - refreshedAtMs >= REFRESH_INTERVAL_MS;
        // A restoration writes only when the memory is used up, and at its end: few large files need no compaction.
        long tails = tables.stream()
                .filter(table -> table.slot.running())
                .mapToLong(LocalTable::tail)
                .sum();
        boolean busy = nowMs - checkpointAtMs >= settings.checkpointIntervalMs() && tails >= BUSY_TAIL_MIN;
        if (closing || refresh || busy) {
            for (LocalTable table : tables) {
                // Under load, tails below the average wait, which makes fewer and larger files.
                boolean due = closing
                        ? table.tail() > 0 || table.rows.isWriting()
                        : table.slot.running() && table.tail() >= tails / tables.size();
                if (due && !closing) {
                    beginCheckpoint(table);
                } else if (refresh || due) {
                    table.checkpoint(System.currentTimeMillis(), false);
                }
            }
            checkpointAtMs = clock.nowMs();
            refreshedAtMs = refresh ? nowMs : refreshedAtMs;
        }
    }

    /** Only a large checkpoint is worth a thread. */
    private static void beginCheckpoint(LocalTable table) {
        if (table.tail() >= BUSY_TAIL_MIN) {
            table.checkpointInBackground(System.currentTimeMillis());
        } else {
            table.checkpoint(System.currentTimeMillis(), false);
        }
    }

    /** Saves even the shortest tail, which no restart could replay. Timers change a store without any input, so a close saves each table. */
    private void checkpointUnlogged(boolean closing) {
        for (LocalTable table : tables) {
            if (table.changelog == null && (closing || table.tail() > 0)) {
                table.checkpoint(System.currentTimeMillis(), false);
            }
        }
        unloggedAtMs = clock.nowMs();
    }

    /** Frees a quarter of the memory. Large sets of changes go first, so that a load keeps its caches; then the largest tables are emptied. */
    private void evict() {
        List<LocalTable> large = tables.stream()
                .filter(table -> table.rows.packedBytes() > memory.allowedBytes() / 8)
                .toList();
        large.forEach(LocalTables::beginCheckpoint);
        large.forEach(table -> table.rows.awaitDetached());
        var sizes = new HashMap<LocalTable, Long>();
        tables.forEach(table -> sizes.put(table, table.rows.memoryBytes()));
        long excess = memory.measureExcess() + memory.allowedBytes() / 4;
        while (excess > 0 && !sizes.isEmpty()) {
            LocalTable largest = Collections.max(sizes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            excess -= requireNonNull(sizes.remove(largest));
            largest.checkpoint(System.currentTimeMillis(), true);
        }
        memory.measureExcess();
    }

    public void maybeRemoveUnused() {
        long nowMs = clock.nowMs();
        if (nowMs - cleanedAtMs >= Math.min(CLEANUP_INTERVAL_MS, settings.cleanupDelayMs())) {
            cleanedAtMs = nowMs;
            directory.removeUnused(nowMs, settings.cleanupDelayMs());
        }
    }

    private long memoryBytes() {
        long bytes = 0;
        for (LocalTable table : tables) {
            bytes += table.rows.memoryBytes();
        }
        return bytes;
    }
}
