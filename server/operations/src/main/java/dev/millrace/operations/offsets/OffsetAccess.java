package dev.millrace.operations.offsets;

import dev.millrace.connect.plan.TargetState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls that change one connector's offsets: on a worker in this process, or through a REST API. */
public interface OffsetAccess {

    /** Reads the offsets, and for a sink the offsets of its partitions at a time. */
    Positions read(@Nullable Long timeMs);

    TargetState state();

    /** Stops the connector that is in this state, and waits until its tasks have ended. */
    void stop(TargetState state) throws InterruptedException;

    /** Returns the stopped connector to a state. */
    void restore(TargetState state) throws InterruptedException;

    /** Saves offsets in the history, and returns their number; null on a worker without a history. */
    @Nullable
    Integer save(List<OffsetEntry> offsets);

    /** Removes saved offsets from the history. */
    void forget(int number);

    /** Writes offsets, and returns the worker's message. */
    String write(List<OffsetEntry> offsets);

    /** Returns whether a failure of {@link #write} is the worker's own answer. Otherwise the worker may still write. */
    boolean isAnswer(RuntimeException failure);
}
