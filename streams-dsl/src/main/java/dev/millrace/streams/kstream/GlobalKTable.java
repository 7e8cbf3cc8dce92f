package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/** A table that each instance holds in full. A stream can look it up by any key, without being repartitioned. */
public interface GlobalKTable<K, V> {

    /** Returns the name of the store, or null if the program has given it none. */
    @Nullable
    String queryableStoreName();
}
