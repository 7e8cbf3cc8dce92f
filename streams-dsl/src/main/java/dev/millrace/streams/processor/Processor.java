package dev.millrace.streams.processor;

/** An operator that the program writes itself. Each task has its own instance, and calls it from one thread. */
@FunctionalInterface
public interface Processor<KIn, VIn, KOut, VOut> {

    /** Called when the task starts, with its stores restored. Fields don't survive a crash or a rebalance; stores and timers do. */
    default void init(ProcessorContext<KOut, VOut> context) {}

    void process(Record<KIn, VIn> record);

    /** Releases resources. The task's last commit is over, so changes of stores are dropped. */
    default void close() {}
}
