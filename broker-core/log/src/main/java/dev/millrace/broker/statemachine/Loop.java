package dev.millrace.broker.statemachine;

import java.util.concurrent.Executor;

/**
 * A single-threaded executor that owns some state: tasks run one at a time, in the order of submission. In production
 * it is a thread; in the simulation, a queue under virtual time.
 */
public interface Loop extends Executor {

    /** Runs the task on this loop, after all tasks submitted before it. Any thread. */
    @Override
    void execute(Runnable task);

    /**
     * Runs the task on the caller's thread if the loop is idle, and otherwise queues it as {@link #execute} does. For
     * short tasks: it saves two thread switches. The caller must expect the task to run before this method returns. Any
     * thread.
     */
    default void executeInlineIfIdle(Runnable task) {
        execute(task);
    }

    /** Runs the task on this loop once {@link #nowMs} has reached {@code deadlineMs}. Any thread. */
    Timer schedule(long deadlineMs, Runnable task);

    default Timer scheduleIn(long delayMs, Runnable task) {
        return schedule(nowMs() + delayMs, task);
    }

    /** Returns milliseconds since the epoch. All code on this loop uses this clock. */
    long nowMs();

    /** Returns whether the caller runs on this loop. */
    boolean inLoop();

    /** A scheduled task that has not run yet. */
    interface Timer {
        /** Prevents the task from running, unless it has already started. Idempotent. */
        void cancel();
    }
}
