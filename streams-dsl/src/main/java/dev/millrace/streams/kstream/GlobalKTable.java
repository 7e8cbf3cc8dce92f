package dev.millrace.streams.kstream;

import org.jspecify.annotations.Nullable;

/**
 * A table that each instance holds in full. A stream can look it up by any key, without being repartitioned.
 *
 * <p>Timestamps play no part, so a record that is processed again may meet a newer row. Each key must stay in one partition of the topic.
 * An unreadable record has no dead letter. The consumer has the settings with the prefix {@code restore.consumer.}.
 */
public interface GlobalKTable<K, V> {

    /** Returns the name of the store, or null if the program has given it none. */
    @Nullable
    String queryableStoreName();
}
