package dev.millrace.streams.kstream;

/** Combines the values of a join's two sides. In a left or outer join, a missing side is null. The key must not be changed. */
@FunctionalInterface
public interface ValueJoinerWithKey<K, V1, V2, R> {
    R apply(K key, V1 value, V2 other);
}
