package dev.millrace.connect.task.source;

/** The thread that commits the offsets of source tasks, as a port. Any thread. */
public interface CommitSchedule {

    /** Runs {@code commit} at intervals until it is removed. */
    void add(Runnable commit);

    /** Runs {@code commit} soon, outside of the interval. */
    void soon(Runnable commit);

    void remove(Runnable commit);
}
