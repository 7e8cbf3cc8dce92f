package dev.millrace.pipeline.simulation.result;

/** Faults of the product that are not mended yet. A run excuses them, and {@code BrokenRulesTest} shows that it finds each without the excuse. */
public enum KnownFault {
    /**
     * A view keeps its plan when a column gets another type or its input another key, and stays green. With a former key, two rows share one key
     * of the view, so the deletion of one takes the other too. The excuse is that the operator computes the view again, as the manual demands.
     */
    OUTDATED_PLAN_SPOILS_VIEW(Invariant.WHOLE_STATES),

    /** Each part adds only its own delay to "as of", so that time jumps forward when waiting records move on to the next part. */
    AS_OF_JUMPS_FORWARD(Invariant.TRUE_VERDICTS),

    /** A part that is frozen, killed, cut off or waiting for a lock can't tell that it falls behind, so it counts as up to date until others notice. */
    SILENT_PART_COUNTS_AS_CURRENT(Invariant.TRUE_VERDICTS),

    /** A mirror has one delay for all tables, and that of a compared table is no reason for {@code behind}. So its logged tables stay current too. */
    COMPARED_TABLE_HIDES_DELAY(Invariant.TRUE_VERDICTS),

    /** The input of a mirror, job or sink counts as handled before it is committed, so a part with slow commits or long steps is not behind. */
    OPEN_STEP_COUNTS_AS_DONE(Invariant.TRUE_VERDICTS),

    /** The tables of a halted mirror count as loading, so they never become stale. */
    HALTED_MIRROR_IS_NEVER_STALE(Invariant.TRUE_VERDICTS),

    /** A compared table holds no position back, so a view that joins it with a logged one shows parts of transactions. */
    COMPARED_TABLE_TEARS_JOIN(Invariant.WHOLE_STATES);

    /** The invariant that this fault breaks. */
    public final Invariant invariant;

    KnownFault(Invariant invariant) {
        this.invariant = invariant;
    }
}
