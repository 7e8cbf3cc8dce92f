package dev.millrace.streams.plan;

/** The kinds of records that an operator can't use. {@code OTHER} marks those of a join's second stream. */
public enum Side {
    LATE,
    OTHER_LATE,
    UNMATCHED,
    OTHER_UNMATCHED,

    /** Work that the operator puts off. It comes back through a topic. */
    DEFERRED;

    public boolean isLate() {
        return this == LATE || this == OTHER_LATE;
    }
}
