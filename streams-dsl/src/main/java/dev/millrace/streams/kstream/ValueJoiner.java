package dev.millrace.streams.kstream;

/** Combines the values of a join's two sides. In a left or outer join, a missing side is null. */
@FunctionalInterface
public interface ValueJoiner<V1, V2, R> {
    R apply(V1 value, V2 other);
}
