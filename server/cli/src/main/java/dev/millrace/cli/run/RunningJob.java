package dev.millrace.cli.run;

import dev.millrace.connect.task.Warnings;
import dev.millrace.connect.worker.supervision.WarningCapture;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsMetrics;
import dev.millrace.streams.runtime.StreamThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;

/** A streams job that runs in this process. */
final class RunningJob {

    private final JobHost.Application job;
    private final JobTopics topics;
    private final boolean holdsResults;
    private final boolean hasBackfills;
    private final Warnings warnings = new Warnings();

    private boolean drained;
    private boolean inputEnded;

    RunningJob(JobHost.Application job, JobTopics topics, boolean holdsResults, boolean hasBackfills) {
        this.job = job;
        this.topics = topics;
        this.holdsResults = holdsResults;
        this.hasBackfills = hasBackfills;
    }

    JobTopics topics() {
        return topics;
    }

    boolean holdsResults() {
        return holdsResults;
    }

    /**
     * Returns whether the job may have work that the positions of its group don't show: rows for an added operator, or results that wait for a
     * watermark. The job has to be drained at two calls in a row, so that the caller looks at its last results in between.
     */
    boolean mayHaveWorkLeft() {
        if (inputEnded || !(hasBackfills || holdsResults)) {
            return false;
        }
        boolean wasDrained = drained;
        drained = job.application().drained();
        return !(wasDrained && drained);
    }

    /** Starts the job's threads. The warnings of its own code count; those of the engine are about retries and rebalances. */
    void start() {
        WarningCapture.begin((logger, line) -> {
            if (!logger.startsWith("dev.millrace.streams.")) {
                warnings.add(logger, line);
            }
        });
        try {
            job.application().start();
        } finally {
            WarningCapture.end();
        }
    }

    JobProgress progress() {
        StreamsApplication application = job.application();
        StreamsMetrics metrics = application.metrics();
        var account = new Account(
                job.name(),
                Account.Kind.JOB,
                metrics.processed(),
                metrics.produced(),
                metrics.droppedLate() + metrics.droppedUnmatched() + metrics.droppedInvalid(),
                metrics.failed(),
                warningsOf(metrics),
                metrics.droppedLate(),
                metrics.droppedUnmatched());
        List<StreamThread> threads = application.threads();
        boolean busy = !threads.stream().allMatch(StreamThread::waitsForRecords);
        return new JobProgress(account, topics, metrics.consumed(), threads.size(), busy, application.failure());
    }

    private List<String> warningsOf(StreamsMetrics metrics) {
        List<String> lines = new ArrayList<>(warnings.lines());
        if (metrics.droppedLate() > 0) {
            lines.add("Late records were dropped: raise the grace period of the windows, or read them with onLate()");
        }
        if (metrics.droppedUnmatched() > 0) {
            lines.add(
                    "A join dropped unmatched records: check their keys, use leftJoin(), or read them with onUnmatched()");
        }
        if (metrics.droppedInvalid() > 0) {
            lines.add("Records without a key, a value or a valid time were dropped: "
                    + "set the key with selectKey() or groupBy(), or filter them out");
        }
        if (metrics.threadsReplaced() > 0) {
            lines.add("A thread failed and was replaced: see the log for the cause");
        }
        return lines;
    }

    /** Keeps the wall clock from closing windows. Call it before the start. */
    void expectEndOfInput() {
        job.application().expectEndOfInput();
    }

    /** Has the job send the results that it holds back. The future completes when the job is drained. */
    Future<?> endInput() {
        inputEnded = true;
        return job.application().endInput();
    }

    /** Has the job commit soon, whatever its interval. */
    void requestCommit() {
        job.application().threads().forEach(StreamThread::requestCommit);
    }

    /** Commits processed records and stops. */
    void close() {
        job.close();
    }

    /** Stops without waiting for commits. */
    void abandon() {
        job.abandon();
    }
}
