package dev.millrace.streams.processor;

/** The task of a {@link Processor}. */
public interface ProcessorContext<KForward, VForward> extends ProcessingContext {

    /** Passes a record to the operators downstream, and returns when they have processed it. */
    <K extends KForward, V extends VForward> void forward(Record<K, V> record);
}
