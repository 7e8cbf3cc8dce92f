package dev.millrace.streams.kstream;

/**
 * The key of a row in the result of {@link KTable#topN}.
 *
 * @param rank from 1, which is the best
 */
public record Rank<G>(G group, int rank) {}
