package dev.millrace.server.logging;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Keeps all but the errors of plugins and their libraries out of the log until it is closed, for a caller that shows the same facts later. */
public final class QuietPlugins implements AutoCloseable {

    private static final AtomicInteger OPEN = new AtomicInteger();

    public QuietPlugins() {
        OPEN.incrementAndGet();
    }

    /** Runs on the thread that logs, which has a plugin's loader during each call of that plugin. */
    static boolean drops(LogRecord record) {
        return OPEN.get() > 0
                && record.getLevel().intValue() < Level.SEVERE.intValue()
                && Thread.currentThread().getContextClassLoader() instanceof ExitGuardClassLoader;
    }

    @Override
    public void close() {
        OPEN.decrementAndGet();
    }
}
