package dev.millrace.connect.health;

import dev.millrace.rows.contract.problem.Problem;
import org.jspecify.annotations.Nullable;

/**
 * One look at a connector or task.
 *
 * @param failure the error that has ended its run
 * @param outage its own word that it retries; it withdraws that word when it has succeeded
 * @param setback the error of a call that has failed since the last look, unless a record has passed after it
 * @param standstill the wait that it is in
 */
public record Symptoms(
        @Nullable Problem failure,
        boolean paused,
        @Nullable Problem outage,
        @Nullable Problem setback,
        @Nullable Standstill standstill,
        Evidence evidence) {

    /** A wait for an answer. */
    public record Standstill(String cause, long sinceMs) {}

    /** The signs that a part works, since its start or its last setback. */
    public enum Evidence {
        NONE,
        /** It finds nothing to do, and may not have asked its other end. */
        IDLE,
        /** It has reached its other end, and has nothing to do. */
        REACHED,
        /** A record has passed, or the call that had failed. */
        PASSED
    }
}
