package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Patience;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Repeats a step on a connection and a thread of its own. Closing it throws the step's failure. */
final class PacedClient implements AutoCloseable {

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Handle handle;
    private final Future<?> steps;

    PacedClient(String url, long pauseMs, Consumer<Handle> step) {
        handle = Jdbi.open(url);
        steps = thread.scheduleWithFixedDelay(() -> step.accept(handle), 0, pauseMs, TimeUnit.MILLISECONDS);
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
