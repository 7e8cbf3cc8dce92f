package dev.millrace.connect.task;

/** A task without a thread of its own. One thread calls all its methods. */
public interface WorkerTask {

    /**
     * Does a bounded amount of work, which may include waiting in the connector or the consumer.
     *
     * @param pause whether the user has paused the task
     * @return the milliseconds to wait before the next step, unless something changes; 0 for none
     * @throws RuntimeException when the task has failed
     */
    long step(long nowMs, boolean pause);

    /** Returns whether a task that is asked to pause still has work under way. It counts as running until then. */
    default boolean isPausing() {
        return false;
    }

    /** Ends a wait within a step, if possible. Any thread. */
    default void wake() {}

    /**
     * Stops the task and frees its resources. Called once, after the last step.
     *
     * @param failed whether a step has thrown, in which case nothing under way may be committed
     */
    void close(boolean failed);
}
