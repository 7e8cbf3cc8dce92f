package dev.millrace.streams.kstream;

/** The value of a row in the result of {@link KTable#topN}: the row of the ranked table that holds the rank. */
public record Ranked<K, V>(K key, V value) {}
