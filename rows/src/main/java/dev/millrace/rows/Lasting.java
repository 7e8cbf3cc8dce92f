package dev.millrace.rows;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work of a thread that must outlive any failure, such as the threads that judge tables and notify. If the work throws, it is logged and
 * begins again. The pause comes before the log's line, which may itself fail while the heap is full. An interrupt ends the work.
 */
public record Lasting(Work work, long pauseMs) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Lasting.class);

    /** A loop, or one round of a schedule. */
    public interface Work {
        void run() throws InterruptedException;
    }

    public Lasting(Work work) {
        this(work, 1_000);
    }

    @Override
    public void run() {
        for (Throwable failure = null; ; ) {
            try {
                if (failure != null) {
                    Thread.sleep(pauseMs);
                    LOG.error(
                            "Work has failed, and begins again: thread={}",
                            Thread.currentThread().getName(),
                            failure);
                }
                work.run();
                return;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }
    }
}
