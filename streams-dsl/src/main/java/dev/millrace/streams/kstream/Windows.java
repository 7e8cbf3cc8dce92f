package dev.millrace.streams.kstream;

/**
 * Windows whose bounds don't depend on the records: {@link TimeWindows} and {@link CalendarWindows}. Each time from 1970 on lies in at least
 * one of them, and a window that starts later also ends later. Times are milliseconds since the epoch; {@link Long#MAX_VALUE} stands for
 * all later ones.
 */
public interface Windows {

    /** Returns how long after its end a window accepts records. */
    long graceMs();

    /** Returns the start of the earliest window that covers the time. */
    long earliestStart(long timestampMs);

    /** Returns the start of the latest window that covers the time. */
    long latestStart(long timestampMs);

    /** Returns the start of the window after the one with the given start. */
    long nextStart(long startMs);

    /** Returns the exclusive end of the window with the given start. */
    long endOf(long startMs);
}
