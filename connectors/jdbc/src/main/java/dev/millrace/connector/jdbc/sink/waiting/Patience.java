package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.function.Predicate;

/**
 * Decides when a blocked row becomes a bad record. While any records arrive, the copy of a database may still come to the
 * row's parent.
 *
 * @param waitMs the least time that a row waits
 * @param mayWrite whether the connector's records can go to a table
 */
public record Patience(long waitMs, Predicate<TableName> mayWrite) {

    /** A partition that goes on for this many waits after a row is an endless stream, not the copy of a table. */
    private static final int STREAM_WAITS = 15;

    /**
     * The times that decide about a row.
     *
     * @param sinceMs when it began to wait
     * @param partitionMs when the last record of its partition arrived
     * @param connectorMs when the connector last got or wrote any record
     */
    record Activity(long sinceMs, long partitionMs, long connectorMs) {}

    boolean isOver(TableName awaited, Activity activity, long nowMs) {
        return nowMs - activity.sinceMs() >= waitMs
                && (nowMs - activity.connectorMs() >= waitMs
                        || isLong(activity.partitionMs() - activity.sinceMs())
                        || !mayWrite.test(awaited));
    }

    boolean isLong(long durationMs) {
        return waitMs > 0 && durationMs / STREAM_WAITS >= waitMs;
    }
}
