package dev.millrace.streams.processor;

/** Creates the {@link Processor} of a task. Each call must return a new one. */
@FunctionalInterface
public interface ProcessorSupplier<KIn, VIn, KOut, VOut> {

    Processor<KIn, VIn, KOut, VOut> get();
}
