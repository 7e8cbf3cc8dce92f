package dev.millrace.cli.run;

import dev.millrace.pipeline.graph.JobTopics;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a job that runs in this process.
 *
 * @param consumed the records that it has polled
 * @param threads its members in its group
 * @param busy whether a thread does anything but wait for records
 * @param failure the error that has ended the job, or null
 */
record JobProgress(
        Account account,
        JobTopics topics,
        long consumed,
        int threads,
        boolean busy,
        @Nullable Throwable failure) {}
