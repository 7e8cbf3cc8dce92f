package dev.millrace.connect.job;

import dev.millrace.connect.worker.answer.JobFigures;
import org.apache.kafka.connect.connector.Task;

/**
 * An instance of a job. It works on threads of its own, and the worker's thread for the task watches it. That thread calls all methods that
 * name no other.
 */
public abstract class AbstractJobTask implements Task {

    /** Called before {@link #start}. */
    public abstract void initialize(JobTaskContext context);

    /**
     * Pauses or resumes the processing. Called before {@link #start}, and several times a second after it.
     *
     * @return whether the instance is paused and has committed all its work
     */
    public abstract boolean setPaused(boolean paused);

    /**
     * Completes the work on the present input, without waiting for that. Called again and again once the connectors in {@link
     * AbstractJobConnector#INPUT_FROM} have caught up.
     *
     * @return whether all instances have committed all results
     */
    public abstract boolean drain();

    /** Throws the error that has ended the instance, if there is one. */
    public abstract void requireNoFailure();

    /** Returns the counters and warnings since the start. Any thread, after {@link #start}. */
    public abstract JobFigures figures();

    /** Returns the failed records that the instance has written to its dead letter topic. Any thread, after {@link #start}. */
    public long deadLetters() {
        return 0;
    }

    /** Returns the signs of the instance's health. Called several times a second, after {@link #start}. */
    public JobPulse pulse() {
        return JobPulse.NONE;
    }

    /** Has the instance commit soon, whatever its interval. Any thread, after {@link #start}. */
    public abstract void requestCommit();

    /** Commits, and returns when the instance's threads have ended. Also called after a failed start. */
    @Override
    public abstract void stop();

    /** Keeps an instance that has not stopped in time from writing, and passes its input to the others. Any thread, at any time. */
    public abstract void abandon();
}
