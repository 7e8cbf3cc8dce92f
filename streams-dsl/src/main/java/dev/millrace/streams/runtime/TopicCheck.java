package dev.millrace.streams.runtime;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link TopicSetup#recheck} for one stream thread, whose tasks wait for the result. It runs on a thread of its own, so that the stream
 * thread can poll and close while topics or brokers are missing. The stream thread only.
 */
final class TopicCheck implements AutoCloseable {

    private final String threadName;
    private final Callable<Boolean> recheck;
    private final Runnable onNewInput;
    private @Nullable Future<Boolean> underWay;

    /**
     * Creates the check without starting it.
     *
     * @param onNewInput called within {@link #await} if the check has created a topic that tasks read
     */
    TopicCheck(String threadName, Callable<Boolean> recheck, Runnable onNewInput) {
        this.threadName = threadName;
        this.recheck = recheck;
        this.onNewInput = onNewInput;
    }

    /** Starts a check. A running check may have seen older topics, so it is cancelled. */
    void start() {
        close();
        var check = new FutureTask<>(recheck);
        underWay = check;
        var thread = new Thread(check, threadName);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns whether {@link #await} has seen the last check pass. */
    boolean hasPassed() {
        return underWay == null;
    }

    /** Waits for the check, at most for the time, and throws its failure. */
    void await(long timeoutMs) throws InterruptedException {
        Future<Boolean> check = underWay;
        try {
            if (check != null && check.get(timeoutMs, TimeUnit.MILLISECONDS)) {
                onNewInput.run();
            }
            underWay = null;
        } catch (TimeoutException notYet) {
            // The next call goes on waiting.
        } catch (ExecutionException e) {
            throw TopicSetup.unwrap(e);
        }
    }

    @Override
    public void close() {
        if (underWay != null) {
            underWay.cancel(true);
        }
    }
}
