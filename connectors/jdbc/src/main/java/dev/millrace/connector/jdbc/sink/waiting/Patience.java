package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.function.Predicate;

/**
 * Decides when a row that a foreign key blocks has waited long enough, so that its record is treated as a bad record. As a rule, the row keeps waiting for as
 * long as the connector gets any records, since one of them may be the missing parent.
 *
 * @param waitMs the least time that a row waits
 * @param mayWrite whether the connector's records can go to a table
 */
public record Patience(long waitMs, Predicate<TableName> mayWrite) {

    /**
     * Limits the wait under steady traffic to this multiple of {@code waitMs}. If a row's partition still gets records after the row has waited that long, the
     * partition is taken to be an endless stream, and the row stops waiting.
     */
    private static final int STREAM_WAITS = 15;

    /**
     * The times that decide whether a row has waited long enough.
     *
     * @param sinceMs when the row began to wait
     * @param partitionMs when the last record of the row's partition arrived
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
