package dev.millrace.server.logging;

import dev.millrace.connect.plugin.ExitGuardClassLoader;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Keeps all but the errors of plugins and their libraries out of the log until it is closed, for a caller that shows the same facts later. */
public final class QuietPlugins implements AutoCloseable {

    private static final AtomicInteger OPEN = new AtomicInteger();

    /** @param out takes each transient warning at once, so that the user sees why a plugin waits */
    public QuietPlugins(Consumer<String> out) {
        WarningListener.OF_THREAD.set((warning, log) -> {
            if (warning.code().isTransient()) {
                out.accept(warning.hide(KnownSecrets.OF_PROCESS::hide).toString());
            }
            log.warn("{}", warning);
        });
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
        WarningListener.OF_THREAD.remove();
        OPEN.decrementAndGet();
    }
}
