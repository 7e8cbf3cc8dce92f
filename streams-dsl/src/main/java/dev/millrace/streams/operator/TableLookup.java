package dev.millrace.streams.operator;

import org.jspecify.annotations.Nullable;

/** Reads the present rows of a table by key. */
@FunctionalInterface
public interface TableLookup {

    /** A value with its event time. */
    record Found(Object value, long timestampMs) {}

    /** Returns null if the table has no such row. */
    @Nullable
    Found find(Object key);
}
