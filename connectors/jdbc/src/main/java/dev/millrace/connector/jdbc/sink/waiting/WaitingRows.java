package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Holds a task's rows that wait because a foreign key blocks them. A waiting row does not hold up its partition: later records are still written, unless they
 * change the same table row, or the partition's waiting rows fill their share of the memory. Task's thread only.
 */
public final class WaitingRows implements AutoCloseable {

    /** The pause between attempts while no records arrive. The attempts go on even then, since another program may write the missing parent rows. */
    private static final long QUIET_PAUSE_MS = 1_000;

    /**
     * The next attempt is delayed by this multiple of the time that the last attempt spent on rows that still wait. For example, if an attempt takes 100 ms and
     * half of its rows keep waiting, those rows count for 50 ms, and the delay is 200 ms.
     */
    private static final int PAUSE_FACTOR = 4;

    /** Limits the time that one call of {@code finish} spends on setting rows aside, since the worker can't poll its consumer until the call returns. */
    private static final long FINISH_MS_MAX = 10_000;

    private final WaitingRoom room;
    private final ForeignKeys foreignKeys;
    private final Patience patience;
    private final long bytesMax;
    private final LongSupplier clockMs;
    private final Map<TopicPartition, WaitingPartition> own = new HashMap<>();
    private final Set<TableName> warned = new HashSet<>();
    private long attemptMs;
    private long pauseEndMs;
    private boolean areStale;

    /**
     * Joins the {@link WaitingRoom} that the tasks of a connector share.
     *
     * @param connector identifies the connector, and must be equal for all its tasks
     * @param bytesMax the memory for the waiting rows of all its tasks together
     */
    public WaitingRows(
            Object connector, ForeignKeys foreignKeys, Patience patience, long bytesMax, LongSupplier clockMs) {
        this.room = WaitingRoom.join(connector);
        this.foreignKeys = foreignKeys;
        this.patience = patience;
        this.bytesMax = bytesMax;
        this.clockMs = clockMs;
        this.pauseEndMs = clockMs.getAsLong();
        this.attemptMs = pauseEndMs;
        noteActivity();
    }

    public boolean isEmpty() {
        return own.isEmpty();
    }

    /** Notes that the connector has just got or written records. They may be the missing parents, so the waiting rows are worth another attempt. */
    public void noteActivity() {
        room.activeMs = clockMs.getAsLong();
    }

    public void noteArrival(TopicPartition partition) {
        WaitingPartition waiting = own.get(partition);
        if (waiting != null) {
            synchronized (room) {
                waiting.arrivalMs = clockMs.getAsLong();
            }
        }
    }

    /** Returns whether an earlier change of the same row waits. */
    public boolean hasChangeOf(TopicPartition partition, SinkRow row) {
        return test(partition, waiting -> waiting.hasChangeOf(WaitingRow.Identity.of(row)));
    }

    /** Returns whether a waiting row of a partition may free a unique value in a table. */
    public boolean mayFreeValueIn(TopicPartition partition, TableName table) {
        return test(partition, waiting -> waiting.mayFreeValueIn(table, Long.MAX_VALUE));
    }

    private boolean test(TopicPartition partition, Predicate<WaitingPartition> condition) {
        WaitingPartition waiting = own.get(partition);
        if (waiting == null) {
            return false;
        }
        synchronized (room) {
            return condition.test(waiting);
        }
    }

    public void add(TopicPartition partition, SinkRecord record, SinkRow row) {
        synchronized (room) {
            WaitingPartition waiting = own.computeIfAbsent(partition, absent -> new WaitingPartition());
            room.partitions.put(partition, waiting);
            waiting.arrivalMs = clockMs.getAsLong();
            waiting.add(new WaitingRow(waiting, record, row, waiting.arrivalMs));
        }
    }

    /** Forgets the rows of a partition that is closed or read again. */
    public void drop(TopicPartition partition) {
        WaitingPartition waiting = own.remove(partition);
        if (waiting != null) {
            synchronized (room) {
                room.partitions.remove(partition, waiting);
            }
        }
    }

    public SortedSet<Long> offsets(TopicPartition partition) {
        WaitingPartition waiting = own.get(partition);
        if (waiting == null) {
            return new TreeSet<>();
        }
        synchronized (room) {
            return new TreeSet<>(waiting.rows.navigableKeySet());
        }
    }

    /** Runs work while no other task can write this task's waiting rows. It takes the room's lock only if this task has waiting rows. */
    public void whileUnchanged(Runnable work) {
        if (own.isEmpty()) {
            work.run();
            return;
        }
        synchronized (room) {
            work.run();
        }
    }

    /**
     * Returns the most bytes of waiting rows that one partition may add at once. The limit applies only while the connector's waiting rows exceed their memory.
     * Without it, each of many tables could add a whole batch of waiting rows, and together they would fill the heap.
     */
    public long bytesPerPartitionMax() {
        synchronized (room) {
            return room.partOf(bytesMax);
        }
    }

    /**
     * Returns the partitions that have no memory for more waiting rows. For a partition that is already full, the check uses half of {@code bytesMax} as the
     * limit. The partition thus stays full until many rows fit again, and does not switch back and forth with every row.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public Set<TopicPartition> full() {
        if (own.isEmpty()) {
            return Set.of();
        }
        Set<TopicPartition> full = new HashSet<>();
        synchronized (room) {
            own.forEach((partition, waiting) -> {
                waiting.full = room.exceeds(waiting, waiting.full ? bytesMax / 2 : bytesMax);
                if (waiting.full) {
                    full.add(partition);
                }
            });
        }
        return full;
    }

    /**
     * If an attempt is due, writes the waiting rows that are no longer blocked, including those of the connector's other tasks in this worker. Then gives a
     * last try to this task's rows that the database has refused or that have waited too long, and sets aside those that fail it.
     */
    public void retry(WaitingWriter writer) {
        if (areStale) {
            remake(writer);
            areStale = false;
        }
        long nowMs = clockMs.getAsLong();
        if (own.isEmpty() || nowMs < pauseEndMs || (room.activeMs < attemptMs && nowMs - attemptMs < QUIET_PAUSE_MS)) {
            return;
        }
        synchronized (room) {
            long startMs = clockMs.getAsLong();
            attemptMs = startMs;
            // Register this task's rows again, since a zombie task may have replaced them with its own rows for the
            // same partitions.
            room.partitions.putAll(own);
            int before = room.rows().size();
            new Attempt(room, foreignKeys, writer).run();
            List<WaitingRow> left = room.rows();
            long endMs = clockMs.getAsLong();
            pauseEndMs = endMs + PAUSE_FACTOR * (endMs - startMs) * left.size() / Math.max(1, before);
            if (left.size() < before) {
                noteActivity();
            }
            finish(left, writer, startMs);
            List.copyOf(own.keySet()).stream()
                    .filter(partition -> offsets(partition).isEmpty())
                    .forEach(this::drop);
        }
        if (own.isEmpty()) {
            foreignKeys.forget();
        }
    }

    /**
     * Gives a last try to this task's rows that are refused or overdue, and sets aside those that fail it. A row is overdue if {@link Patience} says that it
     * has waited long enough. An overdue row keeps waiting if the other table that it waits for has overdue rows too, since the missing parent may be stuck
     * behind those rows. But if all overdue rows would keep waiting for this reason, they all get their last try.
     */
    private void finish(List<WaitingRow> rows, WaitingWriter writer, long nowMs) {
        Set<WaitingRow> overdue =
                rows.stream().filter(row -> isOverdue(row, nowMs)).collect(Collectors.toSet());
        Set<TableName> tables = overdue.stream().map(WaitingRow::table).collect(Collectors.toSet());
        Set<WaitingRow> first = overdue.stream()
                .filter(row -> row.awaitedTable().equals(row.table()) || !tables.contains(row.awaitedTable()))
                .collect(Collectors.toSet());
        Set<WaitingRow> due = first.isEmpty() ? overdue : first;
        Set<WaitingPartition> partitions = Set.copyOf(own.values());
        long deadlineMs = clockMs.getAsLong() + FINISH_MS_MAX;
        for (WaitingRow row : rows) {
            if (!partitions.contains(row.partition) || clockMs.getAsLong() > deadlineMs) {
                continue;
            }
            if (row.state == WaitingRow.State.REFUSED || due.contains(row)) {
                row.state = WaitingRow.State.QUEUED;
                if (writer.finish(row, due.contains(row))) {
                    row.partition.remove(row);
                }
                if (row.partition.full) {
                    noteActivity();
                }
            } else if (row.state == WaitingRow.State.BLOCKED
                    && patience.isLong(nowMs - row.sinceMs)
                    && warned.add(row.table())) {
                Code.INCOMPLETE_TARGET.warn(
                        "Rows of table {} have long been waiting for records of table {}; check that the sink gets those.",
                        row.table(),
                        row.awaitedTable());
            }
        }
    }

    private boolean isOverdue(WaitingRow row, long nowMs) {
        return row.state == WaitingRow.State.BLOCKED
                && patience.isOver(
                        row.awaitedTable(),
                        new Patience.Activity(row.sinceMs, row.partition.arrivalMs, room.activeMs),
                        nowMs);
    }

    /** Notes that the waiting records must be converted to rows again before their next attempt. */
    public void onTablesChanged() {
        areStale = true;
    }

    private void remake(WaitingWriter writer) {
        foreignKeys.forget();
        whileUnchanged(() -> {
            for (WaitingPartition partition : own.values()) {
                for (WaitingRow old : List.copyOf(partition.rows.values())) {
                    SinkRow row = writer.remake(old);
                    partition.remove(old);
                    if (row != null) {
                        partition.add(new WaitingRow(partition, old.record(), row, old.sinceMs));
                    }
                }
            }
        });
    }

    @Override
    public void close() {
        List.copyOf(own.keySet()).forEach(this::drop);
        room.leave();
    }
}
