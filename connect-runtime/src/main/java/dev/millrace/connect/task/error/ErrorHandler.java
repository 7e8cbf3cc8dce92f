package dev.millrace.connect.task.error;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.Outages;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.TaskStoppingException;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Runs transformations and converters under the error policy: retries operations that can be retried, and skips failed
 * records if the policy tolerates them. A converter's outage is retried under any policy, and skips no record.
 * Task's thread only, except {@link #giveUp}.
 */
public final class ErrorHandler {

    private static final long RETRY_DELAY_MS_MIN = 300;

    /** Limits how long a task stands still after its converter's service has returned. */
    private static final long OUTAGE_DELAY_MS_MAX = 5_000;

    /** The wait for a converter's service if the policy has no retries. A wrong address must end a run; a worker restarts the task. */
    private static final long OUTAGE_TIMEOUT_MS = 30_000;

    /** The number of reports under way before the next one waits. */
    private static final int REPORTS_UNDER_WAY_MAX = 1_000;

    private final TaskId task;
    private final ErrorPolicy policy;
    private final List<ErrorReporter> reporters;
    private final TaskClock clock;
    private final TaskCounters counters;
    private final Deque<Future<?>> underWay = new ArrayDeque<>();

    private @Nullable ConsumerRecord<byte[], byte[]> consumed;
    private @Nullable SourceRecord source;
    private @Nullable ConnectException refused;

    public ErrorHandler(
            TaskId task, ErrorPolicy policy, List<ErrorReporter> reporters, TaskClock clock, TaskCounters counters) {
        this.task = task;
        this.policy = policy;
        this.reporters = List.copyOf(reporters);
        this.clock = clock;
        this.counters = counters;
    }

    /** Sets the current record of a source. */
    public void processing(SourceRecord record) {
        source = record;
    }

    /** Sets the current record of a sink. */
    public void processing(ConsumerRecord<byte[], byte[]> record) {
        consumed = record;
    }

    /**
     * Runs an operation, with retries, and returns its result.
     *
     * @throws RecordSkippedException when it fails and the policy tolerates that
     * @throws ConnectException when it fails and the policy does not
     * @throws TaskStoppingException when the task stops between two attempts
     */
    public <I, O extends @Nullable Object> O run(Stage stage, Class<?> executing, Function<I, O> step, I input)
            throws RecordSkippedException {
        try {
            return step.apply(input);
        } catch (RetriableException e) {
            return retry(stage, executing, step, input, e);
        } catch (Exception e) {
            throw giveUpOrFail(stage, executing, e);
        }
    }

    private <I, O extends @Nullable Object> O retry(
            Stage stage, Class<?> executing, Function<I, O> step, I input, RetriableException first)
            throws RecordSkippedException {
        RetriableException last = first;
        long startedMs = clock.nowMs();
        for (int tries = 1; ; tries++) {
            Failures.throwIfOutOfMemory(last);
            boolean isOutage = Outages.ofConverter(stage, last);
            long delayMs = delayMs(tries, isOutage);
            long timeoutMs = isOutage && policy.retryTimeoutMs() == 0 ? OUTAGE_TIMEOUT_MS : policy.retryTimeoutMs();
            if (timeoutMs >= 0 && clock.nowMs() + delayMs > startedMs + timeoutMs) {
                throw giveUpOrFail(stage, executing, last);
            }
            counters.waitAfter(Failures.problem(last));
            if (!clock.pause(delayMs)) {
                throw new TaskStoppingException(last);
            }
            try {
                O result = step.apply(input);
                counters.vitals().onPassed();
                return result;
            } catch (RetriableException e) {
                last = e;
            } catch (Exception e) {
                throw giveUpOrFail(stage, executing, e);
            }
        }
    }

    private long delayMs(int tries, boolean isOutage) {
        long delayMs = Math.min(RETRY_DELAY_MS_MIN << Math.min(tries - 1, 20), policy.retryDelayMsMax());
        return isOutage ? Math.min(delayMs, OUTAGE_DELAY_MS_MAX) : delayMs;
    }

    /** Gives up the current record, or fails the task if the record is not at fault. */
    public RecordSkippedException giveUpOrFail(Stage stage, Class<?> executing, Exception error) {
        Failures.throwIfOutOfMemory(error);
        if (Outages.blockConverter(stage, error)) {
            throw new ConnectException(error.getMessage(), error);
        }
        FailedRecord failed = new FailedRecord(task, stage, executing, error, consumed, source);
        giveUp(failed);
        return new RecordSkippedException(failed);
    }

    /**
     * Counts and reports a failed record.
     *
     * @throws ConnectException when the policy does not tolerate it
     */
    public synchronized CompletableFuture<Void> giveUp(FailedRecord failed) {
        Problem description = Failures.of(failed);
        counters.fail(description);
        if (!policy.tolerateAll()) {
            // Monitors search the trace for Kafka Connect's words.
            refused = description.toException(
                    new ConnectException("Tolerance exceeded in error handler", failed.error()));
            throw refused;
        }
        if (failed.source() != null) {
            counters.ledger().onSourceSetAside();
        }
        CompletableFuture<Void> last = null;
        for (ErrorReporter reporter : reporters) {
            try {
                last = reporter.report(failed);
            } catch (RuntimeException e) {
                throw unreported(e);
            }
            underWay.add(last);
        }
        while (underWay.size() > REPORTS_UNDER_WAY_MAX) {
            await(underWay.remove());
        }
        return last != null ? last : CompletableFuture.completedFuture(null);
    }

    /**
     * Fails the task for a record that the policy does not tolerate. Connectors may have caught the exception of {@link
     * #giveUp}, and the record would be lost.
     */
    public synchronized void throwIfRefused() {
        if (refused != null) {
            throw refused;
        }
    }

    /**
     * Waits until all reports are written. Call it before offsets are committed, so that no failed record is lost.
     *
     * @throws ConnectException when a report failed, or when the policy does not tolerate a record
     */
    public synchronized void awaitReports() {
        throwIfRefused();
        while (!underWay.isEmpty()) {
            await(underWay.remove());
        }
    }

    /** Keeps the error, so that no later commit passes the record. */
    private ConnectException unreported(Exception error) {
        Throwable reason = error instanceof ExecutionException ? error.getCause() : error;
        refused = new ConnectException("A record that was given up could not be reported: " + reason, error);
        return refused;
    }

    private void await(Future<?> report) {
        try {
            report.get();
        } catch (ExecutionException e) {
            throw unreported(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while a given-up record was reported", e);
        }
    }
}
