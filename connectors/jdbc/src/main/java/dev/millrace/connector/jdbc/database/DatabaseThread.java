package dev.millrace.connector.jdbc.database;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs all work on a connection on a thread that no worker can interrupt. An interrupt closes the file that the thread
 * reads or writes ({@link java.nio.channels.ClosedByInterruptException}), and with it an embedded H2 database for the whole
 * process. Workers interrupt tasks that are slow to stop, and call {@code SinkTask.stop} only after {@code put} has
 * returned, so it can't end a statement. The lock timeout limits the wait.
 */
final class DatabaseThread implements AutoCloseable {

    private final ScheduledExecutorService executor;
    private @Nullable Future<?> idleWork;

    DatabaseThread(String name) {
        executor = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    <T> T call(Supplier<T> work) {
        return start(work).get();
    }

    /** Starts work after all earlier work. The supplier waits for the result, and keeps an interrupt for later. */
    <T> Supplier<T> start(Supplier<T> work) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(work, executor);
        return () -> await(result);
    }

    /** Runs work after a pause, unless this method is called again before. On this thread only. */
    void whenIdle(long pauseMs, Runnable work) {
        if (idleWork != null) {
            idleWork.cancel(false);
        }
        idleWork = executor.schedule(work, pauseMs, TimeUnit.MILLISECONDS);
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
