package dev.millrace.broker.audit;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the process's log of refusals. A thread of its own writes the lines, so a caller never waits for a disk. That
 * thread also ends each period of the {@link LineBudget}: while the disk stalls, no more than one budget is queued.
 * Any thread.
 */
public final class AuditLog {

    /** Kafka's logger for decisions about access. At WARN it is silent; at DEBUG the authorizer adds what it allows. */
    private static final Logger LINES = LoggerFactory.getLogger("kafka.authorizer.logger");

    private static final int PERIOD_SECONDS = 10;
    private static final int FLUSH_SECONDS_MAX = 1;

    private static final LineBudget BUDGET = new LineBudget();
    private static final Map<Kind, LongAdder> COUNTS = new ConcurrentHashMap<>();

    /** Starts its thread with the first line. */
    private static final ScheduledExecutorService WRITER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("millrace-audit").daemon().factory());

    /** The thing that was refused. */
    public enum Kind {
        /** A password, token or certificate. */
        LOGIN,
        /** A Kafka request, by the authorizer. */
        REQUEST,
        /** An HTTP request, for the lack of a role or right. */
        HTTP;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private AuditLog() {}

    /**
     * Counts a refusal, and writes one line unless the budget is used up.
     *
     * @param fields names and values in turn, beginning with {@code user} and {@code from}. Values may be any text; a
     *     field without a value is left out.
     */
    public static void refused(Kind kind, @Nullable Object... fields) {
        COUNTS.computeIfAbsent(kind, first -> new LongAdder()).increment();
        if (!LINES.isInfoEnabled()) {
            return;
        }
        LineBudget.Answer answer = BUDGET.take(AuditLine.source(kind, fields));
        if (answer != LineBudget.Answer.USED_UP) {
            String line = "refused " + AuditLine.of(kind, fields);
            WRITER.execute(() -> LINES.info(line));
        }
        if (answer == LineBudget.Answer.FIRST_OF_PERIOD) {
            var unused = WRITER.schedule(AuditLog::endPeriod, PERIOD_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static void endPeriod() {
        BUDGET.endPeriod().forEach((source, count) -> LINES.info("left out count={} {}", count, source));
    }

    /** Returns the number of refusals since the start of the process, including those without a line. */
    public static long count(Kind kind) {
        LongAdder count = COUNTS.get(kind);
        return count == null ? 0 : count.sum();
    }

    /** Writes the queued lines and the counts of those left out. Waits a second at most; not for loops. */
    public static void flush() {
        try {
            WRITER.submit(AuditLog::endPeriod).get(FLUSH_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LoggerFactory.getLogger(AuditLog.class).warn("the audit log lacks its last lines error={}", e.toString());
        }
    }
}
