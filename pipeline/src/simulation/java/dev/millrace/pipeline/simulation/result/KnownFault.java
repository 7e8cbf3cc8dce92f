package dev.millrace.pipeline.simulation.result;

/** Faults of the product that are not mended yet. A run excuses them, and {@code BrokenRulesTest} shows that it finds each without the excuse. */
public enum KnownFault {
    /** A compared table holds no position back, so a view that joins it with a logged one shows parts of transactions. */
    COMPARED_TABLE_TEARS_JOIN(Invariant.WHOLE_STATES);

    /** The invariant that this fault breaks. */
    public final Invariant invariant;

    KnownFault(Invariant invariant) {
        this.invariant = invariant;
    }
}
