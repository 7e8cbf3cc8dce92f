package dev.millrace.streams.processor;

/** The schedule of a {@link Punctuator}. */
@FunctionalInterface
public interface Cancellable {

    /** Prevents all further calls of the punctuator. */
    void cancel();
}
