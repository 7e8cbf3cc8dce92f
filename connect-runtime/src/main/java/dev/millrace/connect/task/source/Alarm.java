package dev.millrace.connect.task.source;

/** A timer with a thread beside the task's, as a port. */
public interface Alarm {

    /** Runs {@code work} once, after a delay. The work may block. Any thread. */
    void after(long delayMs, Runnable work);
}
