package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives the transactions and readings of a mirror their times, for a history. A sink treats changes with equal times as one transaction. So where the log has
 * only whole seconds, each time is at least a microsecond after the last. Log's thread only.
 */
final class VersionTimes {
    private static final Map<String, String> PARTITION = Map.of(Mirror.PARTITION, "#time");
    private static final String LAST = "last";
    private static final long MICROS_PER_SECOND = 1_000_000;

    private final LogBatches offsets;
    private SourceEvent.@Nullable Time transaction;

    VersionTimes(LogBatches offsets) {
        this.offsets = offsets;
    }

    /** Returns the same time for each change of a transaction, also if another task has begun it. */
    SourceEvent.Time ofChange(long commitMicros) {
        if (transaction == null) {
            transaction = commitMicros % MICROS_PER_SECOND == 0
                    ? afterLast(commitMicros)
                    : new SourceEvent.Time(commitMicros);
        }
        return transaction;
    }

    /** Returns whether the transaction had a change. */
    boolean onCommit() {
        if (transaction == null) {
            return false;
        }
        store(transaction);
        transaction = null;
        return true;
    }

    /** Call it between two transactions. */
    SourceEvent.Time ofReading(Instant serverTime) {
        SourceEvent.Time time = afterLast(TimeUnit.MILLISECONDS.toMicros(serverTime.toEpochMilli()));
        store(time);
        return time;
    }

    private SourceEvent.Time afterLast(long micros) {
        return new SourceEvent.Time(
                offsets.offset(PARTITION).get(LAST) instanceof Number last
                        ? Math.max(micros, last.longValue() + 1)
                        : micros);
    }

    private void store(SourceEvent.Time time) {
        offsets.store(PARTITION, Map.of(LAST, time.epochMicros()));
    }
}
