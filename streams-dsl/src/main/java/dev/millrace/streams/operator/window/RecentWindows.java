package dev.millrace.streams.operator.window;

import dev.millrace.streams.kstream.CalendarWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windows;

/** Remembers the two calendar windows that were used last, since records around midnight alternate between them. */
final class RecentWindows implements Windows {

    private final CalendarWindows calendar;
    private Window last = new Window(0, 0);
    private Window beforeLast = last;

    RecentWindows(CalendarWindows calendar) {
        this.calendar = calendar;
    }

    @Override
    public long graceMs() {
        return calendar.graceMs();
    }

    @Override
    public long earliestStart(long timestampMs) {
        return windowOf(timestampMs).start();
    }

    @Override
    public long latestStart(long timestampMs) {
        return earliestStart(timestampMs);
    }

    @Override
    public long nextStart(long startMs) {
        return endOf(startMs);
    }

    @Override
    public long endOf(long startMs) {
        return windowOf(startMs).end();
    }

    private Window windowOf(long timeMs) {
        if (!covers(last, timeMs)) {
            Window found = covers(beforeLast, timeMs) ? beforeLast : calendar.windowOf(timeMs);
            beforeLast = last;
            last = found;
        }
        return last;
    }

    private static boolean covers(Window window, long timeMs) {
        return timeMs >= window.start() && timeMs < window.end();
    }
}
