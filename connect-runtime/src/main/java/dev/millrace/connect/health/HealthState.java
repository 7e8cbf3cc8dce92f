package dev.millrace.connect.health;

import dev.millrace.connect.health.Symptoms.Evidence;
import dev.millrace.connect.health.Symptoms.Standstill;
import dev.millrace.connect.health.Trouble.State;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Decides the health of a connector or task, across its restarts. A symptom begins a trouble. An error that the worker has caught ends
 * only with evidence that the part works; the other symptoms end by themselves. One thread.
 */
public final class HealthState {

    /** A longer wait is a stall. A source that asks every 5 s is then found within 15 s. */
    public static final long STALL_MS = 8_000;

    /** A shorter retry is not shown, and a shorter recovery is none. */
    static final long SETTLE_MS = 2_000;

    /** The time without an error after which a part counts as recovered if it only idles. */
    static final long QUIET_MS = 15_000;

    /** Errors that are further apart are separate outages. */
    static final long SETBACK_GAP_MS_MAX = 120_000;

    private static final long NEVER = Long.MAX_VALUE;

    private @Nullable Trouble trouble;
    private boolean shown;
    private boolean needsEvidence;
    private long calmSinceMs = NEVER;

    /** The last setback after which the part has not reached its other end. */
    private long setbackMs = NEVER;

    private long quietMs = QUIET_MS;

    /** @param inherited the trouble that the part's previous worker has published */
    public HealthState(@Nullable Trouble inherited) {
        this.trouble = inherited;
        this.shown = inherited != null;
        this.needsEvidence = inherited != null;
    }

    /** Returns null while the part is healthy. */
    public @Nullable Trouble trouble() {
        return shown ? trouble : null;
    }

    /** Returns whether there is no trouble, shown or too young to be shown. */
    public boolean isClear() {
        return trouble == null;
    }

    public void onLook(Symptoms symptoms, long nowMs) {
        if (symptoms.evidence().compareTo(Evidence.REACHED) >= 0) {
            setbackMs = NEVER;
            quietMs = QUIET_MS;
        }
        Standstill standstill = symptoms.standstill();
        if (symptoms.failure() != null) {
            needsEvidence = true;
            toTrouble(State.FAILED, symptoms.failure(), nowMs);
        } else if (symptoms.paused()) {
            toHealthy();
        } else if (symptoms.setback() != null) {
            onSetback(symptoms.setback(), nowMs);
        } else if (symptoms.outage() != null) {
            toTrouble(State.RETRYING, symptoms.outage(), nowMs);
        } else if (standstill != null && nowMs - standstill.sinceMs() >= STALL_MS) {
            onStall(standstill);
        } else if (trouble != null) {
            onCalm(trouble, symptoms.evidence(), nowMs);
        }
        shown |= trouble != null && (trouble.state() != State.RETRYING || nowMs - trouble.since() >= SETTLE_MS);
    }

    /** A source that asks its other end once a minute idles in between, which must not count as a recovery. */
    private void onSetback(Problem cause, long nowMs) {
        long gapMs = setbackMs == NEVER ? NEVER : nowMs - setbackMs;
        quietMs = gapMs > SETBACK_GAP_MS_MAX ? QUIET_MS : Math.max(quietMs, 2 * gapMs);
        setbackMs = nowMs;
        needsEvidence = true;
        toTrouble(State.RETRYING, cause, nowMs);
    }

    /** An error says more than the wait of the next attempt. */
    private void onStall(Standstill standstill) {
        if (trouble == null || trouble.state() == State.STALLED) {
            toTrouble(State.STALLED, Problem.of(Code.STALLED, standstill.cause()), standstill.sinceMs());
        } else {
            toTrouble(State.RETRYING, trouble.problem(), standstill.sinceMs());
        }
    }

    private void onCalm(Trouble last, Evidence evidence, long nowMs) {
        if (last.state() == State.FAILED) {
            trouble = new Trouble(State.RETRYING, last.problem(), last.since());
        }
        if (needsEvidence && evidence == Evidence.NONE) {
            calmSinceMs = NEVER;
            return;
        }
        calmSinceMs = Math.min(calmSinceMs, nowMs);
        long settleMs = shown ? SETTLE_MS : 0;
        if (nowMs - calmSinceMs >= (needsEvidence && evidence == Evidence.IDLE ? quietMs : settleMs)) {
            toHealthy();
        }
    }

    private void toTrouble(State state, Problem cause, long sinceMs) {
        trouble = new Trouble(state, cause, trouble == null ? sinceMs : trouble.since());
        calmSinceMs = NEVER;
    }

    private void toHealthy() {
        trouble = null;
        shown = false;
        needsEvidence = false;
        calmSinceMs = NEVER;
    }
}
