package dev.millrace.connect.task.source;

/** The end of an exactly-once source's transactions (KIP-618). */
public sealed interface TransactionBoundary {

    /** After each batch that {@code poll} returns, or after several that {@link GroupedPolls} joins. */
    record Poll() implements TransactionBoundary {}

    /** After the first batch that ends this long after the last commit; earlier when there are no more records. */
    record Interval(long intervalMs) implements TransactionBoundary {}

    /** Where the connector requests it. */
    record Connector() implements TransactionBoundary {}
}
