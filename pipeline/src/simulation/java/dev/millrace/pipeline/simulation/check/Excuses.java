package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.Layout;
import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.database.Workload;
import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.result.Invariant;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.util.regex.Pattern;

/** Knows when the manual allows an exception to a rule. */
public final class Excuses {

    /** The warnings by which the product gives up whole states. */
    private static final Pattern SPLITS =
            Pattern.compile("(?i)readers (of the targets? )?may see|can't be replaced in one transaction");

    private static final String HELD_BACK = "stays behind the others";
    private static final String SCRUB_DIFFERS = "other rows in its target than the sink has written";
    private static final long PUBLISHING_MS = 2_000;

    /** The manual says that small tables are scrubbed about every 30 seconds. */
    private static final long SCRUB_MS = 45_000;

    private final Events events;
    private final Layout layout;
    private boolean isSplit;
    private boolean isHarmed;
    private long harmKnownMs;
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
        if (line.contains(SCRUB_DIFFERS)) {
            events.count("scrub: finds a difference");
            if (!isHarmed) {
                Scheduler.fail(Invariant.TRUE_VERDICTS.violation("A scrub doubts an unharmed table: " + line));
            }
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
        harmKnownMs = Scheduler.time().nowMs() + PUBLISHING_MS;
    }

    /** Notes a change of a row in the target. Only the next scrub finds it. */
    public void onEditedTarget() {
        isHarmed = true;
        harmKnownMs = Scheduler.time().nowMs() + SCRUB_MS;
    }

    boolean mayHarmBeUnpublished() {
        return Scheduler.time().nowMs() < harmKnownMs;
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
