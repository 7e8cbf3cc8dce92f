package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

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
        instances.counter(
                PREFIX + "processed_records_total",
                "Records taken from the input topics.",
                task -> task.job().processed());
        instances.counter(
                PREFIX + "written_records_total",
                "Records sent to the output topics.",
                task -> task.job().produced());
        instances.counters(
                PREFIX + "dropped_records_total",
                "Records that the job has dropped or set aside: late, unmatched, invalid or failed.",
                "cause",
                task -> dropped(task.job()));
        instances.counter(
                PREFIX + "dead_letters_total",
                "Failed records written to the dead letter topic.",
                task -> task.job().droppedWithoutCause() == null
                        ? task.records().deadLetters()
                        : -1);
        instances.gauge(
                PREFIX + "lag",
                "Records in the instance's partitions that it has not processed.",
                task -> Objects.requireNonNullElse(task.job().lag(), -1L));
        instances.gauge(
                PREFIX + "standby_tasks",
                "Tasks of other instances whose state this one keeps, including warm-ups.",
                ofStandbys(JobFigures.Standbys::tasks));
        instances.gauge(
                PREFIX + "standby_lag",
                "Committed changelog records that the instance's standbys lack.",
                ofStandbys(standbys -> Objects.requireNonNullElse(standbys.lag(), -1L)));
        instances.gauge(
                PREFIX + "unprotected_tasks",
                "Tasks of a job with standbys that have none on another worker.",
                ofStandbys(JobFigures.Standbys::unprotected));
        instances.restarts(PREFIX + "restarts_total");
    }

    private static ToLongFunction<WorkerMetrics.Task> ofStandbys(ToLongFunction<JobFigures.Standbys> figure) {
        return task -> {
            JobFigures.Standbys standbys = task.job().standbys();
            return standbys == null ? -1 : figure.applyAsLong(standbys);
        };
    }

    private static Map<String, Long> dropped(JobFigures job) {
        Long withoutCause = job.droppedWithoutCause();
        if (withoutCause != null) {
            return Map.of("unknown", withoutCause);
        }
        JobFigures.Dropped dropped = job.dropped();
        return Map.of(
                "late",
                dropped.late(),
                "unmatched",
                dropped.unmatched(),
                "invalid",
                dropped.invalid(),
                "failed",
                job.failed());
    }
}
