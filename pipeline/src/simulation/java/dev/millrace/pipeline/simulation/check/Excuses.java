package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.Layout;
import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.database.Workload;
import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.util.regex.Pattern;

/** Knows when the manual allows an exception to a rule. */
public final class Excuses {

    /** The warnings by which the product gives up whole states. */
    private static final Pattern SPLITS =
            Pattern.compile("(?i)readers (of the target )?may see|can't be replaced in one transaction");

    private static final String HELD_BACK = "stays behind the others";
    private static final long PUBLISHING_MS = 2_000;

    private final Events events;
    private final Layout layout;
    private boolean isSplit;
    private boolean isHarmed;
    private long harmMetMs;
    private boolean hasHaltedJob;
    private boolean hasOutdatedPlan;
    private boolean isRecomputed;
    private long outdatedSinceMs = Long.MAX_VALUE;

    public Excuses(Layout layout, Events events) {
        this.events = events;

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

    /** Notes that tables may lack lost records or keep rows of an earlier run. The manual allows that, but no green verdict. */
    public void onHarm() {
        isHarmed = true;
    }

    /** Notes that a part starts, which finds the harm. Its worker takes a moment to publish that. */
    public void onHarmMet() {
        harmMetMs = Scheduler.time().nowMs();
    }

    boolean mayHarmBeUnpublished() {
        return Scheduler.time().nowMs() - harmMetMs < PUBLISHING_MS;
    }

    boolean isHarmed() {
        return isHarmed;
    }

    /** Notes that a job has a plan for a former type or key. The manual allows wrong rows then, but no green verdict. */
    public void onOutdatedPlan() {
        hasOutdatedPlan = true;
        isRecomputed = false;
        outdatedSinceMs = Math.min(outdatedSinceMs, Scheduler.time().nowMs());
    }

    /** Notes the start of a command that may replace the plan. */
    public void onReplanning() {
        outdatedSinceMs = Long.MAX_VALUE;
    }

    public void onFittingPlan() {
        isRecomputed = true;
    }

    /** Returns the time since which the views of the orders have an outdated plan; {@link Long#MAX_VALUE} if they may have a new one. */
    long outdatedSinceMs() {
        return outdatedSinceMs;
    }

    /** Ends the excuse for a recomputed view. Until the tables are equal, its new plan may run over rows of the former type. */
    void onAllTablesEqual() {
        hasOutdatedPlan &= !isRecomputed;
    }

    /** Once the sink has warned of a halted job, the tables may be ahead of their views. */
    boolean mayViewsLag() {
        return hasHaltedJob;
    }

    /** A compared table is as old as the pause between its comparisons, and current all the same. So are its views. */
    boolean isCompared(String table) {
        return !layout.hasLog() || table.equals(Workload.PAYMENTS) || table.equals(View.PAID.table());
    }

    /** Returns whether a table or view may have rows that the source never had. */
    boolean mayBeWrong(String table) {
        return mayBeTorn(table)
                || (hasOutdatedPlan && (table.equals(View.LINES.table()) || table.equals(View.PAID.table())));
    }

    /** A view that joins a compared table with a logged one may show parts of transactions. Its verdict must say so. */
    boolean mayBeTorn(String table) {
        return layout.hasLog() && table.equals(View.PAID.table());
    }
}
