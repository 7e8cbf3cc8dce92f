package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Status;
import dev.millrace.connect.plan.TargetState;
import org.jspecify.annotations.Nullable;

/** Decides when a connector's status is the outcome of a change: it is current and final, and has lasted for a while. */
final class Settling {
    private final TargetState target;
    private final long settleMs;
    private @Nullable Status last;
    private long sinceMs;

    Settling(TargetState target, long settleMs) {
        this.target = target;
        this.settleMs = settleMs;
    }

    /**
     * Takes an observation, and returns whether the wait is over.
     *
     * @param current whether the status is from the newest config; null if the worker does not say
     */
    boolean isOver(Status status, @Nullable Boolean current, long nowMs) {
        if (Boolean.FALSE.equals(current)) {
            last = null;
            return false;
        }
        if (!status.equals(last)) {
            last = status;
            sinceMs = nowMs;
        }
        if (target == TargetState.STOPPED) {
            return status.reached(target);
        }
        boolean lasted = nowMs - sinceMs >= settleMs;
        if (!status.failures().isEmpty()) {
            return current != null || lasted;
        }
        return status.reached(target) && (lasted || target == TargetState.PAUSED);
    }
}
