package dev.millrace.server.logging;

import java.util.logging.LogManager;

/**
 * Keeps logging open until all {@link StopHook}s have run. The JDK's own log manager closes all handlers in a shutdown hook
 * that runs in parallel, and later errors are lost. Created by the JVM. Thread-safe.
 */
public final class StopAwareLogManager extends LogManager {

    @Override
    public void reset() {
        if (isShuttingDown()) {
            try {
                StopHook.awaitAll();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        super.reset();
    }

    /** The JVM has no other way to ask. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }
}
