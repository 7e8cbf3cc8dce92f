package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.HealthState;
import dev.millrace.connect.health.Symptoms;
import dev.millrace.connect.health.Symptoms.Evidence;
import dev.millrace.connect.health.Symptoms.Standstill;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the runs of a connector or task to its {@link HealthState}, and ends the warnings of an outage with it. One thread. */
final class HealthWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HealthWatch.class);

    /** A start may read much before its first record. */
    private static final long START_MS_MAX = 30_000;

    private static final int CAUSES_MAX = 20;

    private final HealthState health;
    private final UnaryOperator<Problem> shown;

    /** The errors of the present trouble. */
    private final Set<Problem> causes = new HashSet<>();

    /** The last look at which the plugin did long work. The rest of that call counts from there. */
    private long longWorkAtMs;

    private @Nullable Trouble last;

    /** @param shown makes an error fit for the status */
    HealthWatch(@Nullable Trouble inherited, UnaryOperator<Problem> shown) {
        this.health = new HealthState(inherited);
        this.shown = shown;
        this.last = inherited;
    }

    /** Returns the part's trouble; null while it is healthy. */
    @Nullable
    Trouble look(PluginThread thread, long nowMs) {
        Trouble before = last;
        health.onLook(symptoms(thread, nowMs), nowMs);
        if (!health.isClear()) {
            thread.vitals().requestEvidence();
        } else if (!causes.isEmpty()) {
            thread.endOutage(causes);
            causes.clear();
        }
        Trouble trouble = thread.isResting() ? health.trouble() : HeapWatch.OF_PROCESS.explain(health.trouble());
        if (before == null && trouble != null && trouble.state() != Trouble.State.FAILED) {
            LOG.warn("Records don't get through: {} cause={}", thread.work().id(), trouble.cause());
        } else if (before != null && trouble == null) {
            LOG.info("The trouble has ended: {} lastedMs={}", thread.work().id(), nowMs - before.since());
        }
        last = trouble;
        return trouble;
    }

    boolean isClear() {
        return health.isClear();
    }

    private Symptoms symptoms(PluginThread thread, long nowMs) {
        Vitals vitals = thread.vitals();
        Throwable failure = thread.failure();
        Problem setback = noted(vitals.takeSetback());
        Evidence evidence = thread instanceof ConnectorThread && thread.state() == RunState.RUNNING
                ? Evidence.REACHED
                : vitals.evidence();
        return new Symptoms(
                noted(failure == null ? null : Failures.problem(failure)),
                thread.isResting(),
                noted(vitals.outage()),
                evidence == Evidence.PASSED ? null : setback,
                standstill(thread, nowMs),
                evidence);
    }

    private @Nullable Problem noted(@Nullable Problem error) {
        Problem cause = error == null ? null : shown.apply(error.edit(Failures::oneLine));
        if (cause != null && causes.size() < CAUSES_MAX) {
            causes.add(cause);
        }
        return cause;
    }

    /** The wait of the part's own thread comes first: it makes the other threads wait too. */
    private Standstill standstill(PluginThread thread, long nowMs) {
        return Objects.requireNonNullElse(
                ownWait(thread, nowMs), thread.vitals().standstill(nowMs));
    }

    private @Nullable Standstill ownWait(PluginThread thread, long nowMs) {
        boolean starts = thread.state() == RunState.UNASSIGNED;
        Vitals.Call call = starts ? Vitals.Call.START : thread.vitals().call();
        if (call == Vitals.Call.PLUGIN && thread.vitals().doesLongWork()) {
            longWorkAtMs = nowMs;
        }
        long sinceMs = Math.max(thread.busySinceMs(), longWorkAtMs);
        if (nowMs - sinceMs < (starts ? START_MS_MAX : HealthState.STALL_MS)) {
            return null;
        }
        return call == Vitals.Call.POLL && thread.sleeps() ? null : new Standstill(call.cause(), sinceMs);
    }
}
