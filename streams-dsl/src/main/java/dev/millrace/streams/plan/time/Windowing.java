package dev.millrace.streams.plan.time;

import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Windows;

/**
 * The kind of an aggregate's windows, and the rule that closes them. Each window has a closing time, the first event time that can't change
 * it. The window is closed once the event time less the grace period has reached that.
 */
public sealed interface Windowing {

    long graceMs();

    /** Returns the distance from a window's end to its closing time. */
    long closingDelayMs();

    /** Returns the latest end of a window whose records are no newer than the time. */
    long lastEndMs(long timeMs);

    /** Returns the earliest end of a window with a record of the time. */
    long firstEndMs(long timeMs);

    /** Returns the earliest timestamp that the result of a window can have, which is that of its newest record. */
    long earliestResultMs(long endMs);

    default long closingMs(long endMs) {
        return Millis.sum(endMs, closingDelayMs());
    }

    /** Tumbling, hopping and calendar windows. */
    record Fixed(Windows windows) implements Windowing {

        @Override
        public long graceMs() {
            return windows.graceMs();
        }

        @Override
        public long closingDelayMs() {
            return 0;
        }

        @Override
        public long lastEndMs(long timeMs) {
            return windows.endOf(windows.latestStart(timeMs));
        }

        @Override
        public long firstEndMs(long timeMs) {
            return windows.endOf(windows.earliestStart(timeMs));
        }

        @Override
        public long earliestResultMs(long endMs) {
            return windows.earliestStart(endMs - 1);
        }
    }

    record Sliding(SlidingWindows windows) implements Windowing {

        @Override
        public long graceMs() {
            return windows.graceMs();
        }

        @Override
        public long closingDelayMs() {
            return 1;
        }

        @Override
        public long lastEndMs(long timeMs) {
            return Millis.sum(timeMs, windows.timeDifferenceMs());
        }

        @Override
        public long firstEndMs(long timeMs) {
            return timeMs;
        }

        @Override
        public long earliestResultMs(long endMs) {
            return endMs - windows.timeDifferenceMs();
        }
    }

    record Sessions(SessionWindows windows) implements Windowing {

        @Override
        public long graceMs() {
            return windows.graceMs();
        }

        @Override
        public long closingDelayMs() {
            return Millis.sum(windows.gapMs(), 1);
        }

        @Override
        public long lastEndMs(long timeMs) {
            return timeMs;
        }

        @Override
        public long firstEndMs(long timeMs) {
            return timeMs;
        }

        @Override
        public long earliestResultMs(long endMs) {
            return endMs;
        }
    }
}
