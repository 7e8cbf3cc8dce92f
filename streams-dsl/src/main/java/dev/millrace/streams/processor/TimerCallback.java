package dev.millrace.streams.processor;

/** Runs when a timer fires. It may use stores, set timers and forward records. */
@FunctionalInterface
public interface TimerCallback<K> {

    /** Receives the time that the timer was set to. The timer is already deleted. */
    void onTimer(K key, long timestampMs);
}
