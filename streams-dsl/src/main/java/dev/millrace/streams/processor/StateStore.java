package dev.millrace.streams.processor;

/** A store of a processor in one task. */
public interface StateStore {

    String name();
}
