package dev.millrace.streams.operator.window;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts the rows that a buffer holds back against its bounds. */
final class BufferUse {

    private final String operator;
    private final Suppressed.BufferConfig config;
    private long records;
    private long bytes;

    BufferUse(String operator, Suppressed.BufferConfig config) {
        this.operator = operator;
        this.config = config;
    }

    /** Counts the held rows of a restored store, if it has a bound. */
    void count(SegmentedStore store, Predicate<TimedRow> isHeld) {
        if (config.recordsMax() == Long.MAX_VALUE && config.bytesMax() == Long.MAX_VALUE) {
            return;
        }
        try (TimedCursor rows = store.all()) {
            for (TimedRow row = rows.next(); row != null; row = rows.next()) {
                replace(null, isHeld.test(row) ? row : null);
            }
        }
    }

    /** Notes a change of a held row. Null is none. */
    void replace(@Nullable TimedRow before, @Nullable TimedRow after) {
        records += (after == null ? 0 : 1) - (before == null ? 0 : 1);
        bytes += bytesOf(after) - bytesOf(before);
    }

    boolean mustSendEarly() {
        return config.emitsEarly() && isFull();
    }

    /** Stops the application if the buffer exceeds a bound. */
    void check() {
        if (isFull()) {
            String held = records > config.recordsMax()
                    ? records + " rows, and its bound is " + config.recordsMax()
                    : bytes + " bytes, and its bound is " + config.bytesMax();
            throw new RecordFailedException("The buffer of operator '" + operator + "' holds " + held
                    + ": raise it, or use BufferConfig.unbounded(), which may exceed the memory.");
        }
    }

    private boolean isFull() {
        return records > config.recordsMax() || bytes > config.bytesMax();
    }

    private static long bytesOf(@Nullable TimedRow row) {
        return row == null ? 0 : row.key().length + row.content().length;
    }
}
