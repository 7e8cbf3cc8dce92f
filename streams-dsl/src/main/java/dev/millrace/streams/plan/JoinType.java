package dev.millrace.streams.plan;

/** The sides of a join that have a result without a partner: none, the left one, or both. */
public enum JoinType {
    INNER,
    LEFT,
    OUTER
}
