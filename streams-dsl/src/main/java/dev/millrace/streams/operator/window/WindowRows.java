package dev.millrace.streams.operator.window;

/** The stored rows of windows, by their {@linkplain Windowing closing times}. */
interface WindowRows {

    /** Returns the earliest closing time of a row after the given time, or {@link Long#MAX_VALUE}. */
    long firstClosingAfter(long timeMs);

    /** Returns the latest closing time of a row up to the given time, or {@link Long#MIN_VALUE}. */
    long lastClosingBy(long timeMs);

    /** Sends the rows that close after the first time and by the second as final results, earliest first. */
    void sendFinal(long afterMs, long untilMs);
}
