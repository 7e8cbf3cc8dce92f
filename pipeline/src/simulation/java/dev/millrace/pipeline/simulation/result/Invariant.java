package dev.millrace.pipeline.simulation.result;

/** The promises that a run checks. */
public enum Invariant {
    /** The target shows a state that the source had, with its views, and never an earlier one than before. */
    WHOLE_STATES,

    /** A table that is current is right, and its "as of" is no later than the state that it shows. */
    TRUE_VERDICTS,

    /** After a wait, its tables have all that the source had committed at its start. A table shows the state at the position that the target names. */
    FRESH_READS,

    /** Once the faults have ended, both ends become equal and all tables current, and a wait succeeds. */
    HEALING;

    /** A run has broken an invariant. */
    public static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        final Invariant invariant;

        private Violation(Invariant invariant, String finding) {
            super(finding);
            this.invariant = invariant;
        }
    }

    public Violation violation(String finding) {
        return new Violation(this, finding);
    }
}
