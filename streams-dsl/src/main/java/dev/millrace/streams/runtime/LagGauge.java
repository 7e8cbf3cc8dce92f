package dev.millrace.streams.runtime;

/** Publishes the lag of a thread's tasks, which only that thread may measure. */
final class LagGauge {

    private static final long INTERVAL_MS = 500;

    private final Engine engine;
    private final TaskSlots tasks;

    private long measuredAtMs;
    private volatile long lag = -1;

    LagGauge(Engine engine, TaskSlots tasks) {
        this.engine = engine;
        this.tasks = tasks;
    }

    void start(long nowMs) {
        measuredAtMs = nowMs;
    }

    /** A paused thread stops fetching when its buffers are full, and then learns nothing of new records. */
    void maybeMeasure(long nowMs) {
        if (nowMs - measuredAtMs >= INTERVAL_MS) {
            measuredAtMs = nowMs;
            lag = engine.paused.getAsBoolean() ? -1 : tasks.lag();
        }
    }

    /** Returns the last measurement; -1 if the lag is not known. Any thread. */
    long value() {
        return lag;
    }
}
