package dev.millrace.connector.contract;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A thread of the worker. Calls the connector's code, which must return in time and without an exception. */
final class WorkerThread implements AutoCloseable {

    private final ExecutorService thread;
    private final Duration patience;

    WorkerThread(String name, Duration patience) {
        this.patience = patience;
        // A connector that hangs must not keep the test run from its end.
        this.thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("contract-" + name).daemon().factory());
    }

    /** @param promise the sentence that a failure or a delay of the code breaks */
    <T> T call(String promise, Callable<T> code) {
        return await(promise, begin(code));
    }

    void run(String promise, Step code) {
        call(promise, () -> {
            code.run();
            return true;
        });
    }

    <T> Future<T> begin(Callable<T> code) {
        return thread.submit(code);
    }

    <T> T await(String promise, Future<T> result) {
        try {
            return result.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError(promise + ". The call has not returned after " + patience.toMillis() + " ms.", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AssertionError failure) {
                throw failure;
            }
            throw new AssertionError(promise + ". The call has thrown " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("the test was interrupted", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Code of the connector. */
    interface Step {
        void run() throws Exception;
    }
}
