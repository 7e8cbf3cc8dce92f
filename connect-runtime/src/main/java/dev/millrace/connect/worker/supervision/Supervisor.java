package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches one run of a connector or task: its time limits, its stop, and the time of its restart. Any thread may read; the reconciler writes. */
final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final long NEVER = Long.MAX_VALUE;

    private final PluginThread thread;
    private final RestartPolicy policy;
    private final long stopTimeoutMs;
    private final double jitter;
    private volatile int restarts;
    private volatile long restartAtMs = NEVER;
    private volatile boolean leaving;
    private volatile long configOffset = -1;
    private long startedAtMs = NEVER;
    private long abandonAtMs = NEVER;
    private boolean failed;

    /**
     * @param restarts the automatic restarts that have led to this run
     * @param jitter a random number from 0 to 1
     */
    Supervisor(PluginThread thread, RestartPolicy policy, long stopTimeoutMs, int restarts, double jitter) {
        this.thread = thread;
        this.policy = policy;
        this.stopTimeoutMs = stopTimeoutMs;
        this.restarts = restarts;
        this.jitter = jitter;
    }

    /** Applies the time limits. Returns the thread's failure once, when it is new. */
    Optional<Throwable> check(long nowMs) {
        if (nowMs >= abandonAtMs && !thread.isOver()) {
            LOG.error(
                    "A thread did not stop within {} ms and is abandoned: {}",
                    stopTimeoutMs,
                    thread.work().id());
            thread.abandon();
        }
        if (failed) {
            return Optional.empty();
        }
        if (thread.state() == RunState.UNASSIGNED) {
            limit("The start", RestartPolicy.START_TIMEOUT, policy.startTimeoutMs(), nowMs);
        } else {
            startedAtMs = Math.min(startedAtMs, nowMs);
            // Time in a blocked call does not refill the budget.
            restarts = policy.attemptsAfter(restarts, Math.min(nowMs, thread.busySinceMs()) - startedAtMs);
            limit("A call", RestartPolicy.STALL_TIMEOUT, policy.stallTimeoutMs(), nowMs);
        }
        Throwable failure = thread.failure();
        if (failure != null) {
            failed = true;
            restartDelayMs().ifPresent(delayMs -> restartAtMs = nowMs + delayMs);
            abandonAtMs = Math.min(abandonAtMs, nowMs + stopTimeoutMs);
        }
        return Optional.ofNullable(failure);
    }

    private void limit(String subject, String setting, long timeoutMs, long nowMs) {
        if (timeoutMs > 0 && nowMs - thread.busySinceMs() >= timeoutMs) {
            thread.fail(new ConnectException(subject + " has not returned for " + timeoutMs
                    + " ms: check the connector's system, or raise " + setting));
            thread.stop();
        }
    }

    /** Ends the run on request. Its successor has a full budget. */
    void stop(long nowMs) {
        if (!leaving && !thread.stopWanted() && thread.failure() == null) {
            thread.stop();
        }
        leaving = true;
        abandonAtMs = Math.min(abandonAtMs, nowMs + stopTimeoutMs);
    }

    /** Records that this run obeys the config topic up to an offset, unless it has to leave or still owes its task configs. */
    void onReconciled(long offset) {
        if (!leaving && !(thread instanceof ConnectorThread connector && connector.owesTasks())) {
            configOffset = offset;
        }
    }

    long configOffset() {
        return configOffset;
    }

    boolean isLeaving() {
        return leaving;
    }

    boolean hasLeft() {
        return leaving && thread.isOver();
    }

    boolean isRestartDue(long nowMs) {
        return nowMs >= restartAtMs && thread.isOver();
    }

    boolean hasBudget() {
        return restartDelayMs().isPresent();
    }

    /** A plugin that has filled the heap would do so again, and endanger all others. Only its own config may ask for that. */
    private OptionalLong restartDelayMs() {
        Throwable failure = thread.failure();
        if (failure != null
                && thread.plan().config().containsKey(AbstractJobConnector.APPLICATION_ID)
                && RestartPolicy.awaitsInput(Problem.from(failure))) {
            return OptionalLong.of(policy.waitMs(restarts));
        }
        boolean outOfMemory = failure != null && Failures.outOfMemory(failure).isPresent();
        return outOfMemory && !thread.plan().config().containsKey(RestartPolicy.ATTEMPTS)
                ? OptionalLong.empty()
                : policy.delayMs(restarts, jitter);
    }

    long nextDeadlineMs() {
        return thread.isOver() ? restartAtMs : abandonAtMs;
    }

    PluginThread thread() {
        return thread;
    }

    int restarts() {
        return restarts;
    }

    @Nullable
    Long restartAtMs() {
        return restartAtMs == NEVER || leaving ? null : restartAtMs;
    }
}
