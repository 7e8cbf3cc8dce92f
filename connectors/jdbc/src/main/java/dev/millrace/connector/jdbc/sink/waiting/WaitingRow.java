package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableName;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** A record whose row is not written yet, and the result of the last attempt. Guarded by its {@link WaitingRoom}. */
public final class WaitingRow {

    /** Identifies a row of a table. The changes of one row keep their order. */
    record Identity(TableName table, Key key) {

        static @Nullable Identity of(SinkRow row) {
            Key key = row.key();
            return key == null ? null : new Identity(row.target().table(), key);
        }
    }

    enum State {
        /** Not tried yet, or waiting behind an earlier change of the same row. */
        QUEUED,
        /** The row may succeed later: either a foreign key blocks it, or it duplicates a unique value that another waiting row may still change. */
        BLOCKED,
        /** The database has refused it for another reason. */
        REFUSED
    }

    final WaitingPartition partition;
    final @Nullable Identity identity;
    final long sinceMs;
    final long bytes;
    private final SinkRecord record;
    private final SinkRow row;
    State state = State.QUEUED;

    /** The foreign key that blocks this row; null if that key is not known. */
    @Nullable
    ForeignKey blocker;

    /** Whether the row is in a cycle of foreign keys, none of which is deferrable or nullable. */
    boolean inCycle;

    WaitingRow(WaitingPartition partition, SinkRecord record, SinkRow row, long sinceMs) {
        this.partition = partition;
        this.record = record;
        this.row = row;
        this.identity = Identity.of(row);
        this.sinceMs = sinceMs;
        this.bytes = row.heapBytes();
    }

    public SinkRecord record() {
        return record;
    }

    public SinkRow row() {
        return row;
    }

    TableName table() {
        return row.target().table();
    }

    long offset() {
        return record.originalKafkaOffset();
    }

    boolean inserts() {
        return row.action() == SinkRow.Action.INSERT;
    }

    boolean deletes() {
        return row.action() == SinkRow.Action.DELETE;
    }

    void block(@Nullable ForeignKey key) {
        state = State.BLOCKED;
        blocker = key;
    }

    /**
     * Returns the table that this row waits for: the parent table, or the child table if the row is a delete. Returns the row's own table if the blocking key
     * is unknown.
     */
    TableName awaitedTable() {
        if (blocker == null) {
            return table();
        }
        return deletes() ? blocker.child() : blocker.parent();
    }

    /** Returns the reason why the row is blocked; null when only the database knows it. */
    public @Nullable String explain() {
        if (blocker == null) {
            return null;
        }
        return deletes()
                ? "rows of table " + blocker.child() + " still refer to this row of table " + table()
                : "column '" + String.join("', '", blocker.childColumns()) + "' of table " + table()
                        + " has a foreign key to a row that table " + blocker.parent() + " lacks";
    }

    /**
     * Returns the advice to append to the error message about a row that has waited too long. There is advice only if the row is in a cycle of foreign keys, or
     * if the waiting rows of its partition fill their memory. Otherwise the result is empty.
     */
    public String remedy() {
        if (inCycle) {
            return ": the rows refer to each other in a cycle, so make one of their foreign keys deferrable or nullable";
        }
        return partition.full
                ? ": the waiting rows fill their memory, so if tables refer to themselves or to each other, drop the foreign key during the load, or raise the heap (MILLRACE_HEAP)"
                : "";
    }
}
