package dev.millrace.streams.runtime;

import dev.millrace.streams.process.schedule.Clock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The system's monotonic clock. A thread reads the time every few milliseconds, because a system call after each record
 * would take a tenth of a fast job's time. Any thread.
 */
public final class TickingClock implements Clock, AutoCloseable {

    private static final long TICK_MS = 10;

    /** A longer time between two ticks is a pause of the process. */
    private static final long TICK_MS_MAX = 1000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile long notedMs = nowMs();

    private final AtomicLong runningMs = new AtomicLong();

    private TickingClock() {}

    /**
     * Starts the clock.
     *
     * @param owner prefix of the name of the clock's thread
     */
    public static TickingClock start(String owner) {
        var clock = new TickingClock();
        var thread = new Thread(clock::tick, owner + "-clock");
        thread.setDaemon(true);
        thread.start();
        return clock;
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long roughlyNowMs() {
        return notedMs;
    }

    @Override
    public long runningMs() {
        return runningMs.get();
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void tick() {
        try {
            while (!closed.await(TICK_MS, TimeUnit.MILLISECONDS)) {
                long nowMs = nowMs();
                runningMs.addAndGet(Math.min(nowMs - notedMs, TICK_MS_MAX));
                notedMs = nowMs;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
