package dev.millrace.streams.kstream;

/** Combines the aggregates of two sessions that a record connects. The earlier session comes first. */
@FunctionalInterface
public interface Merger<K, V> {
    V apply(K key, V one, V other);
}
