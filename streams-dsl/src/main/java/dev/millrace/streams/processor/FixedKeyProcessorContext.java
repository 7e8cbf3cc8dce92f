package dev.millrace.streams.processor;

/** The task of a {@link FixedKeyProcessor}. */
public interface FixedKeyProcessorContext<KForward, VForward> extends ProcessingContext {

    /** Passes a record to the operators downstream, and returns when they have processed it. */
    <K extends KForward, V extends VForward> void forward(FixedKeyRecord<K, V> record);
}
