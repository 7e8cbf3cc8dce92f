package dev.millrace.streams.plan.time;

/** Arithmetic on times and their distances, in which {@link Long#MAX_VALUE} stands for all greater numbers. */
public final class Millis {

    private Millis() {}

    /** Adds a length that is not negative. */
    public static long sum(long timeMs, long lengthMs) {
        long sumMs = timeMs + lengthMs;
        return sumMs < timeMs ? Long.MAX_VALUE : sumMs;
    }
}
