package dev.millrace.streams.processor;

/**
 * Runs periodically, between records. It may use stores and forward records.
 *
 * <p>A failed punctuator or timer counts as a failed record, without a dead letter. If the application continues, the timer is gone.
 */
@FunctionalInterface
public interface Punctuator {

    /** Receives the present stream time or wall clock time, in milliseconds. */
    void punctuate(long timestamp);
}
