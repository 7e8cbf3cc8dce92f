package dev.millrace.broker.thread;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs blocking disk work: fsync, recovery, deletes and cold reads. Starts threads on demand and ends them when idle.
 * Tasks must not touch state that a loop owns; they pass their results to the loop. Any thread.
 *
 * <p>The number of partitions bounds the queue: it has at most one task for each partition and kind of work.
 */
public final class DiskPool implements Executor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskPool.class);

    private static final int IDLE_SECONDS_MAX = 30;
    private static final int CLOSE_SECONDS_MAX = 30;

    private final FatalErrorHandler fatal;
    private final ThreadPoolExecutor threads;

    public DiskPool(int threadsMax, FatalErrorHandler fatal) {
        this.fatal = fatal;
        this.threads = new ThreadPoolExecutor(
                threadsMax,
                threadsMax,
                IDLE_SECONDS_MAX,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("millrace-disk-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Changes the maximum number of threads. Running tasks continue. */
    public void resize(int threadsMax) {
        if (threadsMax > threads.getMaximumPoolSize()) {
            threads.setMaximumPoolSize(threadsMax);
            threads.setCorePoolSize(threadsMax);
        } else if (threadsMax < threads.getMaximumPoolSize()) {
            threads.setCorePoolSize(threadsMax);
            threads.setMaximumPoolSize(threadsMax);
        }
    }

    /** @throws RejectedExecutionException if the pool is closed */
    @Override
    public void execute(Runnable task) {
        threads.execute(() -> run(task));
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Error e) {
            // A loop may be waiting for the result of this task.
            fatal.onError("disk pool", e);
        } catch (Throwable e) {
            LOG.error("A task failed: pool=disk", e);
        }
    }

    /** Runs the tasks submitted so far and waits for them, for {@link #CLOSE_SECONDS_MAX} at most. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn(
                        "Disk tasks were not run before closing: tasks={}",
                        threads.getQueue().size());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
