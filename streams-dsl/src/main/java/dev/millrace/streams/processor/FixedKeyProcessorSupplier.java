package dev.millrace.streams.processor;

/** Creates the {@link FixedKeyProcessor} of a task. Each call must return a new one. */
@FunctionalInterface
public interface FixedKeyProcessorSupplier<KIn, VIn, VOut> {

    FixedKeyProcessor<KIn, VIn, VOut> get();
}
