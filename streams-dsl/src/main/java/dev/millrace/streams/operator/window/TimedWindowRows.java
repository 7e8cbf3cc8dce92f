package dev.millrace.streams.operator.window;

import dev.millrace.streams.operator.KeyScan;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.function.Consumer;
import java.util.function.Function;

/** The rows of windows in a store whose times precede the closing times by a constant. */
record TimedWindowRows(SegmentedStore store, long closingOffsetMs, Consumer<TimedRow> sender) implements WindowRows {

    long closingMs(long rowTimeMs) {
        return Millis.sum(rowTimeMs, closingOffsetMs);
    }

    @Override
    public long firstClosingAfter(long timeMs) {
        if (timeMs == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        try (TimedCursor rows = store.byTime(lastRowTimeBy(timeMs) + 1, Long.MAX_VALUE, true)) {
            TimedRow first = rows.next();
            return first == null ? Long.MAX_VALUE : closingMs(first.timeMs());
        }
    }

    @Override
    public long lastClosingBy(long timeMs) {
        try (TimedCursor rows = store.byTime(0, lastRowTimeBy(timeMs), false)) {
            TimedRow last = rows.next();
            return last == null ? Long.MIN_VALUE : closingMs(last.timeMs());
        }
    }

    @Override
    public void sendFinal(long afterMs, long untilMs) {
        try (TimedCursor rows = store.byTime(lastRowTimeBy(afterMs) + 1, lastRowTimeBy(untilMs), true)) {
            for (TimedRow row = rows.next(); row != null; row = rows.next()) {
                sender.accept(row);
            }
        }
    }

    /** Returns a scan of all rows. Each step ends with the last row of a time. */
    KeyScan keyScan(Function<TimedRow, Object> keyOf) {
        return new KeyScan() {
            private long timeMs;

            @Override
            public boolean advance(int keysMax, Consumer<Object> action) {
                try (TimedCursor rows = store.byTime(timeMs, Long.MAX_VALUE, true)) {
                    int left = keysMax;
                    for (TimedRow row = rows.next(); row != null; row = rows.next()) {
                        boolean nextTime = row.timeMs() > timeMs;
                        timeMs = row.timeMs();
                        if (left-- <= 0 && nextTime) {
                            return true;
                        }
                        action.accept(keyOf.apply(row));
                    }
                    return false;
                }
            }
        };
    }

    /** Returns the latest time of a row that closes by the given time; negative if there is none. */
    long lastRowTimeBy(long closingMs) {
        return closingMs == Long.MAX_VALUE ? closingMs : Math.max(closingMs, -1) - closingOffsetMs;
    }
}
