package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Patience;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Repeats a step on a connection and a thread of its own. Closing it throws the step's failure. */
final class PacedClient implements AutoCloseable {

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Handle handle;
    private final Future<?> steps;
    private final AtomicInteger stepsDone = new AtomicInteger();

    /** Repeats the step until the client is closed. */
    PacedClient(String url, long pauseMs, Consumer<Handle> step) {
        this(url, pauseMs, Integer.MAX_VALUE, step);
    }

    /** Repeats the step a number of times, and then rolls back an open transaction. */
    PacedClient(String url, long pauseMs, int count, Consumer<Handle> step) {
        handle = Jdbi.open(url);
        steps = thread.scheduleWithFixedDelay(() -> next(count, step), 0, pauseMs, TimeUnit.MILLISECONDS);
    }

    private void next(int count, Consumer<Handle> step) {
        if (stepsDone.get() < count) {
            step.accept(handle);
            stepsDone.incrementAndGet();
        } else if (handle.isInTransaction()) {
            handle.rollback();
        }
    }

    /** Returns whether this many steps are done, or one has failed. */
    boolean hasReached(int count) {
        return stepsDone.get() >= count || steps.isDone();
    }

    @Override
    public void close() throws InterruptedException, ExecutionException {
        try (handle) {
            thread.shutdown();
            assertThat(thread.awaitTermination(Patience.LIMIT_MS, TimeUnit.MILLISECONDS))
                    .as("the last statement returns")
                    .isTrue();
            if (handle.isInTransaction()) {
                handle.rollback();
            }
            if (!steps.isCancelled()) {
                steps.get();
            }
        }
    }
}
