package dev.millrace.pipeline.operate;

import dev.millrace.connect.worker.ConnectWorker;
import java.time.InstantSource;

/** The surroundings of an operation: a worker of a cluster, or the worker on the data of a run that has ended. The operation's thread only. */
public interface OperationContext {

    ConnectWorker worker();

    default InstantSource clock() {
        return worker().clock();
    }

    /** Replaces the line that tells what is going on. It has no values of records. Throws when the operation is to end. */
    void progress(String line) throws InterruptedException;

    /**
     * Declares the effect of a cancel from here on. An operation begins with {@link Cancellation#atOnce}, and must declare another before
     * it changes anything. Throws when the operation is to end.
     */
    default void onCancel(Cancellation effect) throws InterruptedException {}

    /** Returns whether parts run by themselves. On the data of a run, they run only within {@link #runToEnd}. */
    boolean isLive();

    /** Returns whether the broker is that of a run, so that no topic is older than the pipeline. */
    default boolean hasOwnBroker() {
        return false;
    }

    /** On the data of a run, runs all parts until their present input is processed. Does nothing where parts run by themselves. */
    void runToEnd() throws InterruptedException;
}
