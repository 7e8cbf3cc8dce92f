package dev.millrace.streams.processor;

/** Runs periodically, between records. It may use stores and forward records. */
@FunctionalInterface
public interface Punctuator {

    /** Receives the present stream time or wall clock time, in milliseconds. */
    void punctuate(long timestamp);
}
