package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates by key and sliding window. A record has a left window, which ends at it, and a right window, which begins right after it and exists
 * only while it has records. The store keeps aggregates, not records: a new window starts from a copy of its neighbour. A row's event time is
 * that of its newest record.
 *
 * <p>Updates come in the order of Kafka Streams.
 */
final class SlidingAggregateOperator extends SegmentedAggregate {

    private static final long NO_RECORD = -1;

    private final long sizeMs;

    SlidingAggregateOperator(OperatorSetup setup, WindowStep.Aggregate step, SlidingWindows windows) {
        super(setup, step, SegmentLayout.WINDOWS, windows.timeDifferenceMs(), windows.timeDifferenceMs());
        this.sizeMs = windows.timeDifferenceMs();
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (value == null) {
            context.droppedInvalid();
        } else {
            super.process(key, value, timestampMs);
        }
    }

    @Override
    boolean add(Object key, Object value, long timestampMs) {
        if (rows.closingMs(timestampMs) <= Math.max(clock.closeTimeMs(), clock.recordCloseTimeMs())) {
            return false;
        }
        var arrival = new Arrival(key, value, timestampMs);
        if (timestampMs < sizeMs) {
            arrival.addNearEpoch();
        } else {
            arrival.add();
        }
        return arrival.inTime;
    }

    @Override
    Window windowOf(long startMs, long qualifier) {
        return new Window(startMs, Millis.sum(startMs, sizeMs));
    }

    @Override
    RowChanges.Id idOf(byte[] key, Window window) {
        return new RowChanges.Id(Bytes.wrap(key), window.start(), 0);
    }

    /** One record, and the windows around it as they were before it came. */
    private final class Arrival {
        private final Object key;
        private final Object value;
        private final long timeMs;
        private final Bytes keyBytes;

        /** The windows that cover the record, latest first. */
        private final List<TimedRow> covering = new ArrayList<>();

        /** The latest window that ends before the record. */
        private @Nullable TimedRow preceding;

        private boolean hasRightWindow;
        private boolean inTime = true;

        Arrival(Object key, Object value, long timeMs) {
            this.key = key;
            this.value = value;
            this.timeMs = timeMs;
            this.keyBytes = Bytes.wrap(store.keyBytes(key));
            long fromMs = Math.max(Math.max(0, timeMs - sizeMs) - sizeMs, firstNeededMs(clock.closeTimeMs()));
            try (TimedCursor windows = store.ofKey(keyBytes.get(), fromMs, Millis.sum(timeMs, 1), false)) {
                for (TimedRow window = windows.next(); window != null; window = windows.next()) {
                    if (window.timeMs() > timeMs) {
                        hasRightWindow = true;
                    } else if (window.timeMs() >= timeMs - sizeMs) {
                        covering.add(window);
                    } else {
                        preceding = window;
                        break;
                    }
                }
            }
        }

        void add() {
            covering.forEach(this::update);
            TimedRow left = coveringAt(timeMs - sizeMs);
            if (left != null && left.timestampMs() == timeMs) {
                // A record of the same time has created the windows. At-least-once may have lost the last of them.
                maybeCreateRightWindow();
                return;
            }
            TimedRow neighbour = preceding != null ? preceding : left;
            long previousMs = neighbour == null ? NO_RECORD : neighbour.timestampMs();
            if (neighbour != null && previousMs + 1 >= timeMs - sizeMs) {
                maybeCreate(previousMs + 1, null);
            }
            maybeCreate(timeMs - sizeMs, previousMs >= timeMs - sizeMs ? preceding : null);
            maybeCreateRightWindow();
        }

        /** No window starts before 1970, so the window that starts then is the left window of all records in it. */
        void addNearEpoch() {
            TimedRow first = coveringAt(0);
            for (int index = covering.size() - (first == null ? 1 : 2); index >= 0; index--) {
                update(covering.get(index));
            }
            maybeCreateRightWindow();
            if (first == null) {
                maybeCreate(0, null);
                return;
            }
            if (first.timestampMs() < timeMs) {
                maybeCreate(first.timestampMs() + 1, null);
            }
            update(first);
        }

        private @Nullable TimedRow coveringAt(long startMs) {
            for (TimedRow window : covering) {
                if (window.timeMs() == startMs) {
                    return window;
                }
            }
            return null;
        }

        private void update(TimedRow window) {
            write(window.timeMs(), window, window, Math.max(timeMs, window.timestampMs()));
        }

        /**
         * Creates a window that covers the record, unless it existed before. The source has its other records. The previous record's right window
         * may be this record's left one; then it is written twice with the same value.
         */
        private void maybeCreate(long startMs, @Nullable TimedRow source) {
            if (coveringAt(startMs) == null) {
                write(startMs, store.get(keyBytes.get(), startMs, 0), source, timeMs);
            }
        }

        private void write(long startMs, @Nullable TimedRow before, @Nullable TimedRow source, long newestMs) {
            // New windows are copies of their neighbours, so even a late record goes into all that are open.
            inTime &= !isLate(startMs);
            if (!isClosed(startMs)) {
                var id = new RowChanges.Id(keyBytes, startMs, 0);
                apply(change(id, before, fold.apply(key, value, valueOf(source)), newestMs));
            }
        }

        /** The latest covering window has exactly the records of the right window, if it has any after this one. */
        private void maybeCreateRightWindow() {
            TimedRow latest = covering.isEmpty() ? null : covering.get(0);
            if (!hasRightWindow && latest != null && latest.timestampMs() > timeMs && !isClosed(timeMs + 1)) {
                var id = new RowChanges.Id(keyBytes, timeMs + 1, 0);
                apply(change(id, null, store.value(latest), latest.timestampMs()));
            }
        }
    }
}
