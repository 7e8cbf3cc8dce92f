package dev.millrace.connect.job;

import org.jspecify.annotations.Nullable;

/**
 * The signs from which the worker decides the health of a job's instance.
 *
 * @param retried the error after which a thread has gone back to its last commit, and has committed nothing since
 * @param commits those that have moved an offset
 * @param idle whether all threads run and find no records
 * @param polledAtMs the last poll of the thread that has not polled for longest; -1 unless the instance processes
 * @param responses those that its consumers have received; -1 without consumers
 */
public record JobPulse(@Nullable Throwable retried, long commits, boolean idle, long polledAtMs, long responses) {

    /** Of an instance that tells nothing but its failure. */
    public static final JobPulse NONE = new JobPulse(null, 0, true, -1, -1);
}
