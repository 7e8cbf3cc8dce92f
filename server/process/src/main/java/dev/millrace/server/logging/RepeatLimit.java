package dev.millrace.server.logging;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Bounds the rate at which a repeated warning or error reaches a handler. A period starts with the first such line. At its
 * end, one line for each fault tells how many were left out. Other handlers, such as the worker's, still get all lines.
 * Thread-safe.
 */
final class RepeatLimit extends Handler {
    private static final int PERIOD_SECONDS = 60;

    private final Handler target;
    private final Executor afterPeriod;
    private final RepeatCounts counts = new RepeatCounts();
    private boolean inPeriod;

    RepeatLimit(Handler target) {
        this(
                target,
                task -> CompletableFuture.delayedExecutor(PERIOD_SECONDS, TimeUnit.SECONDS, Runnable::run)
                        .execute(task));
    }

    /** @param afterPeriod runs a task one period later */
    RepeatLimit(Handler target, Executor afterPeriod) {
        this.target = target;
        this.afterPeriod = afterPeriod;
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() < Level.WARNING.intValue() || (target.isLoggable(record) && admit(record))) {
            target.publish(record);
        }
    }

    private synchronized boolean admit(LogRecord record) {
        if (!inPeriod) {
            inPeriod = true;
            afterPeriod.execute(this::endPeriod);
        }
        return counts.admit(record);
    }

    private void endPeriod() {
        List<RepeatCounts.LeftOut> ended;
        synchronized (this) {
            inPeriod = false;
            ended = counts.endPeriod();
        }
        ended.forEach(leftOut -> target.publish(summary(leftOut)));
    }

    private static LogRecord summary(RepeatCounts.LeftOut leftOut) {
        LogRecord last = leftOut.last();
        String message = last.getMessage() + (last.getThrown() == null ? "" : ": " + last.getThrown());
        var summary = new LogRecord(
                last.getLevel(),
                "Left out " + leftOut.lines() + " similar line(s) of the past minute. The last: " + message);
        summary.setParameters(last.getParameters());
        summary.setLoggerName(last.getLoggerName());
        summary.setSourceClassName(last.getSourceClassName());
        summary.setSourceMethodName(last.getSourceMethodName());
        return summary;
    }

    @Override
    public Level getLevel() {
        return target.getLevel();
    }

    @Override
    public synchronized void setLevel(Level level) {
        target.setLevel(level);
    }

    @Override
    public void flush() {
        target.flush();
    }

    @Override
    public void close() {
        endPeriod();
        target.close();
    }
}
