package dev.millrace.streams.processor;

import java.util.OptionalLong;

/** At most one timer for each key. Timers are committed and restored like the rows of any other store. Keys must not be null. */
public interface TimerStore<K> extends StateStore {

    /** Sets or moves the key's timer. If its time has been reached, it fires after the current record. */
    void set(K key, long timestampMs);

    /** Returns the time of the key's timer, if it has one. */
    OptionalLong get(K key);

    /** Deletes the key's timer, if it has one. */
    void cancel(K key);
}
