package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import java.util.Objects;

/** Reports the instances of jobs on a worker. Prometheus keeps the labels {@code job} and {@code instance} for its targets. */
final class JobSeries {

    private static final String PREFIX = "millrace_job_";

    private JobSeries() {}

    static void report(WorkerMetrics worker, MetricSink sink) {
        var instances = new TaskSeries(worker, sink, "job_name", "task", ConnectorType.JOB::equals);
        instances.text(
                PREFIX + "state",
                "state",
                task -> WorkerSeries.text(
                        task.state() == RunState.RUNNING ? task.job().phase() : task.state()));
        instances.counter(PREFIX + "processed_records_total", "Records taken from the input topics.", task -> task.job()
                .processed());
        instances.counter(PREFIX + "written_records_total", "Records sent to the output topics.", task -> task.job()
                .produced());
        instances.counter(
                PREFIX + "late_records_total",
                "Records dropped because their window was closed.",
                task -> task.job().dropped().late());
        instances.counter(
                PREFIX + "unmatched_records_total",
                "Records dropped because a join found no partner.",
                task -> task.job().dropped().unmatched());
        instances.counter(
                PREFIX + "invalid_records_total",
                "Records dropped for lack of a key, a value or a valid time.",
                task -> task.job().dropped().invalid());
        instances.counter(PREFIX + "failed_records_total", "Records set aside after an error.", task -> task.job()
                .failed());
        instances.counter(
                PREFIX + "dead_letters_total",
                "Failed records written to the dead letter topic.",
                task -> task.records().deadLetters());
        instances.gauge(
                PREFIX + "lag",
                "Records in the instance's partitions that it has not processed.",
                task -> Objects.requireNonNullElse(task.job().lag(), -1L));
        instances.restarts(PREFIX + "restarts_total");
    }
}
