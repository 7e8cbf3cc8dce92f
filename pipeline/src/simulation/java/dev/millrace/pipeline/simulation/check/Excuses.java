package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.Layout;
import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.database.Workload;
import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.result.KnownFault;
import dev.millrace.pipeline.simulation.result.Run;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Knows when the manual allows an exception to a rule, and which known faults a run passes over. */
public final class Excuses {

    /** A part that starts again learns its delay only after this time. */
    private static final long FIRST_SAMPLE_MS = 3_000;

    /** The warnings by which the product gives up whole states. */
    private static final Pattern SPLITS =
            Pattern.compile("(?i)readers (of the target )?may see|can't be replaced in one transaction");

    private static final String HELD_BACK = "stays behind the others";

    private final Run run;
    private final Events events;
    private final Layout layout;
    private boolean isSplit;
    private boolean hasHaltedJob;
    private boolean hasOutdatedPlan;
    private boolean isRecomputed;

    /** The times at which a wait of records has ended, or will end. */
    private final NavigableSet<Long> waitEndsMs = new TreeSet<>();

    private long silentUntilMs;
    private long slowSinceMs;
    private long slowUntilMs;

    public Excuses(Run run, Layout layout, Events events) {
        this.events = events;
        this.run = run;
        this.layout = layout;
    }

    /** Notes a line of the product's log. */
    public void onWarning(String line) {
        if (!isSplit && SPLITS.matcher(line).find()) {
            isSplit = true;
            events.count("excused: a step is split with a warning");
        }
        if (!hasHaltedJob && line.contains(HELD_BACK)) {
            hasHaltedJob = true;
            events.count("excused: views stay behind with a warning");
        }
    }

    /** After such a warning, the states count again only at the end of the run. */
    boolean isSplit() {
        return isSplit;
    }

    /** Notes that the jobs have plans for former types or keys, until the operator computes them again. */
    public void onOutdatedPlan() {
        hasOutdatedPlan = true;
        isRecomputed = false;
    }

    public void onRecomputed() {
        isRecomputed = true;
    }

    /** Ends the excuse for a recomputed view. Until the tables are equal, its new plan may run over rows of the former type. */
    void onAllTablesEqual() {
        hasOutdatedPlan &= !isRecomputed;
    }

    /** Notes when records that have waited before one part move on to the next. */
    public void onWaitEnd(long endMs) {
        if (excuses(KnownFault.AS_OF_JUMPS_FORWARD)) {
            waitEndsMs.add(endMs);
        }
    }

    /** Notes that a slow commit keeps the step of its part open. */
    public void onOpenStepUntil(long endMs) {
        if (excuses(KnownFault.OPEN_STEP_COUNTS_AS_DONE)) {
            silentUntilMs = Math.max(silentUntilMs, endMs);
        }
    }

    public void onSlowSource(long startMs, long endMs) {
        slowSinceMs = startMs > slowUntilMs ? startMs : slowSinceMs;
        slowUntilMs = Math.max(slowUntilMs, endMs);
    }

    public void onSilenceUntil(long endMs) {
        if (excuses(KnownFault.SILENT_PART_COUNTS_AS_CURRENT)) {
            silentUntilMs = Math.max(silentUntilMs, endMs + FIRST_SAMPLE_MS);
        }
    }

    /** Returns the time before which the verdicts may have missed a table's delay. */
    long blindUntilMs(long nowMs) {
        return Math.max(Math.min(nowMs, silentUntilMs), Objects.requireNonNullElse(waitEndsMs.floor(nowMs), 0L));
    }

    /** Once the sink has warned of a halted job, the tables may be ahead of their views. */
    boolean mayViewsLag() {
        return hasHaltedJob;
    }

    /** A mirror that only compares is as old as the pause between its comparisons, and current all the same. */
    boolean mayHideDelay() {
        return !layout.hasLog() || (layout.hasPayments() && excuses(KnownFault.COMPARED_TABLE_HIDES_DELAY));
    }

    /** Returns the time that a table's "as of" may skip: its changes have waited for a comparison or in a slow source, and now wait in a later part. */
    long jumpMs(String table, long nowMs) {
        if (!excuses(KnownFault.AS_OF_JUMPS_FORWARD)) {
            return 0;
        }
        boolean isCompared = !layout.hasLog() || table.equals(Workload.PAYMENTS) || table.equals(View.PAID.table());
        return (isCompared ? Layout.COMPARISON_PAUSE_MS : 0) + (nowMs < slowUntilMs ? nowMs - slowSinceMs : 0);
    }

    boolean excuses(KnownFault fault) {
        return run.excuses(fault);
    }

    /** Returns whether a table or view may have rows that the source never had. */
    boolean mayBeWrong(String table) {
        boolean tears = layout.hasLog() && excuses(KnownFault.COMPARED_TABLE_TEARS_JOIN);
        // Beside a log, a comparison reads its pages without a snapshot.
        return (table.equals(View.LINES.table()) && hasOutdatedPlan)
                || (table.equals(View.PAID.table()) && (tears || hasOutdatedPlan))
                || (tears && table.equals(Workload.PAYMENTS) && layout.readsInPages());
    }
}
