package dev.millrace.streams.process;

import dev.millrace.streams.plan.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the number of records that a task has dropped, at most once per interval, instead of a line for each record. */
final class DropReport {

    private static final Logger LOG = LoggerFactory.getLogger(DropReport.class);
    private static final long INTERVAL_MS = 10_000;

    long late;
    long unmatched;
    long invalid;
    long failed;
    String lastFailure = "";
    private long reported;
    private long nextReportMs = Long.MIN_VALUE;

    void maybeReport(TaskId task, long nowMs) {
        long total = late + unmatched + invalid + failed;
        if (total == reported || nowMs < nextReportMs) {
            return;
        }
        reported = total;
        nextReportMs = nowMs + INTERVAL_MS;
        if (failed > 0) {
            LOG.warn(
                    "Records left out: task={} late={} unmatched={} invalid={} failed={} lastFailure={}",
                    task,
                    late,
                    unmatched,
                    invalid,
                    failed,
                    lastFailure);
        } else {
            LOG.warn("Records left out: task={} late={} unmatched={} invalid={}", task, late, unmatched, invalid);
        }
    }
}
