package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.WorkerMetrics;

/** Reports Millrace's own series about a worker's sources and sinks. */
final class ConnectorSeries {

    private static final String PREFIX = "millrace_connector_";

    private ConnectorSeries() {}

    static void report(WorkerMetrics worker, MetricSink sink) {
        var tasks = new TaskSeries(worker, sink, "connector", "task", type -> type != ConnectorType.JOB);
        tasks.counter(
                PREFIX + "records_total",
                "Records written to the broker, or delivered to a sink.",
                task -> task.records().written());
        tasks.counter(
                PREFIX + "filtered_records_total",
                "Records that a transform has dropped.",
                task -> task.records().filtered());
        tasks.counter(
                PREFIX + "failed_records_total",
                "Records that have failed.",
                task -> task.records().failed());
        tasks.counter(
                PREFIX + "dead_letters_total",
                "Failed records written to the dead letter queue.",
                task -> task.records().deadLetters());
        tasks.gauge(
                PREFIX + "lag",
                "Records that a sink has not accepted yet.",
                task -> task.records().lag());
        tasks.restarts(PREFIX + "restarts_total");
    }
}
