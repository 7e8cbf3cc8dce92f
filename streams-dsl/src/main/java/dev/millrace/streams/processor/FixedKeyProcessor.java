package dev.millrace.streams.processor;

/** A {@link Processor} that keeps the keys, so that no repartition topic is needed after it. */
@FunctionalInterface
public interface FixedKeyProcessor<KIn, VIn, VOut> {

    /** Called when the task starts, with its stores restored. */
    default void init(FixedKeyProcessorContext<KIn, VOut> context) {}

    void process(FixedKeyRecord<KIn, VIn> record);

    /** Releases resources. The task's last commit is over, so changes of stores are dropped. */
    default void close() {}
}
