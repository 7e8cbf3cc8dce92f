package dev.millrace.server.logging;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** Stops a part of the program on SIGTERM, while logging stays open. Thread-safe. */
public final class StopHook {

    private static final String LOG_MANAGER = "java.util.logging.manager";

    private static final Set<StopHook> ADDED = ConcurrentHashMap.newKeySet();

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread;

    private StopHook(Runnable stop) {
        this.thread = new Thread(
                () -> {
                    try {
                        stop.run();
                    } finally {
                        stopped.countDown();
                    }
                },
                "shutdown");
    }

    /**
     * Makes the JVM use {@link StopAwareLogManager}. Call it before the first use of java.util.logging, which creates the
     * JVM's only log manager.
     */
    public static void keepLoggingOpen() {
        if (System.getProperty(LOG_MANAGER) == null) {
            System.setProperty(LOG_MANAGER, StopAwareLogManager.class.getName());
        }
    }

    /**
     * Adds a hook.
     *
     * @param stop blocks until the part has stopped
     */
    public static StopHook add(Runnable stop) {
        var hook = new StopHook(stop);
        Runtime.getRuntime().addShutdownHook(hook.thread);
        ADDED.add(hook);
        return hook;
    }

    /** Removes the hook; the caller stops the part. */
    public void remove() {
        Runtime.getRuntime().removeShutdownHook(thread);
        ADDED.remove(this);
    }

    /** Waits until all hooks have run. Call it when the process ends: hooks don't run before. */
    static void awaitAll() throws InterruptedException {
        for (StopHook hook : ADDED) {
            hook.stopped.await();
        }
    }
}
