package dev.millrace.streams.plan;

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
    }
}
