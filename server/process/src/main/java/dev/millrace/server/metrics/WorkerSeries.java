package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import dev.millrace.connect.worker.answer.WorkerMetrics.Connector;
import dev.millrace.connect.worker.answer.WorkerMetrics.Task;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports a worker's own connectors and tasks, under the names that Strimzi's rules give to the metrics of Kafka Connect. */
public final class WorkerSeries {

    private static final String PREFIX = "kafka_connect_";

    private static final List<RunState> TASK_STATES = List.of(
            RunState.RUNNING,
            RunState.PAUSED,
            RunState.FAILED,
            RunState.UNASSIGNED,
            RunState.DESTROYED,
            RunState.RESTARTING);

    private final WorkerMetrics worker;
    private final MetricSink sink;

    private WorkerSeries(WorkerMetrics worker, MetricSink sink) {
        this.worker = worker;
        this.sink = sink;
    }

    public static void report(WorkerMetrics worker, MetricSink sink) {
        var series = new WorkerSeries(worker, sink);
        series.reportWorker();
        series.reportConnectors();
        series.reportTaskCounts();
        series.reportTasks();
        series.reportTroubles();
        ConnectorSeries.report(worker, sink);
        JobSeries.report(worker, sink);
        MirrorSeries.report(worker.mirrors(), sink);
    }

    private void reportWorker() {
        int connectors = worker.connectors().size();
        int tasks = worker.tasks().size();
        sink.gauge(PREFIX + "worker_connector_count", "Connectors and jobs on this worker.")
                .add(connectors);
        sink.gauge(PREFIX + "worker_task_count", "Tasks on this worker.").add(tasks);
        sink.gauge(PREFIX + "coordinator_assigned_connectors", "Connectors and jobs on this worker.")
                .add(connectors);
        sink.gauge(PREFIX + "coordinator_assigned_tasks", "Tasks on this worker.")
                .add(tasks);
        sink.gauge(PREFIX + "worker_rebalance_rebalancing", "1 while this worker waits for a round of its group.")
                .add(worker.rebalancing() ? 1 : 0);
        sink.gauge(PREFIX + "worker_rebalance_epoch", "The generation of the workers' group.")
                .add(worker.generation());
    }

    private void reportConnectors() {
        reportText("status", connector -> text(connector.state()));
        reportText("connector_class", Connector::className);
        reportText("connector_type", connector -> connector.type().toString());
        reportText("connector_version", connector -> Objects.requireNonNullElse(connector.version(), "unknown"));
    }

    private void reportText(String label, Function<Connector, String> text) {
        Family family =
                sink.gauge(PREFIX + "connector_" + label, "1, with the label " + label + ".", "connector", label);
        worker.connectors().forEach(connector -> family.add(1, connector.name(), text.apply(connector)));
    }

    private void reportTaskCounts() {
        Map<String, List<Task>> byConnector = worker.tasks().stream()
                .collect(Collectors.groupingBy(task -> task.id().connector(), TreeMap::new, Collectors.toList()));
        Family total = sink.gauge(PREFIX + "worker_connector_total_task_count", "Tasks on this worker.", "connector");
        byConnector.forEach((connector, tasks) -> total.add(tasks.size(), connector));
        for (RunState state : TASK_STATES) {
            Family family = sink.gauge(
                    PREFIX + "worker_connector_" + text(state) + "_task_count",
                    "Tasks on this worker in this state.",
                    "connector");
            byConnector.forEach((connector, tasks) -> family.add(
                    (double)
                            tasks.stream().filter(task -> task.state() == state).count(),
                    connector));
        }
    }

    /** Kafka Connect's counts of errors are gauges in Strimzi's rules, since their names don't end with total. */
    private void reportTasks() {
        var all = new TaskSeries(worker, sink, "connector", "task", type -> true);
        all.text(PREFIX + "connector_task_status", "status", task -> text(task.state()));
        all.gauge(
                PREFIX + "task_error_total_record_failures",
                "Failed records.",
                task -> task.records().failed() + task.job().failed());
        all.gauge(
                PREFIX + "task_error_total_retries",
                "Calls that were tried again.",
                task -> task.records().retries());
        all.gauge(
                PREFIX + "task_error_deadletterqueue_produce_requests",
                "Dead letters written.",
                task -> task.records().deadLetters());
        reportFlow(ConnectorType.SOURCE, "source_task_source_record_", "poll", "write");
        reportFlow(ConnectorType.SINK, "sink_task_sink_record_", "read", "send");
    }

    /** Jobs are among them, so that one alert covers all parts. */
    private void reportTroubles() {
        Family has = sink.gauge(
                "millrace_connector_trouble",
                "1 while the records of a source, sink or job don't get through, else 0.",
                "connector");
        Set<String> connectors = new TreeSet<>(worker.restarts().keySet());
        connectors.addAll(worker.troubles().keySet());
        connectors.forEach(name -> has.add(worker.troubles().containsKey(name) ? 1 : 0, name));
        Family since = sink.gauge(
                "millrace_connector_trouble_start_time_seconds",
                "The time since which it is failed, retrying or stalled.",
                "connector",
                "state");
        worker.troubles().forEach((name, trouble) -> since.add(trouble.since() / 1000.0, name, text(trouble.state())));
    }

    private void reportFlow(ConnectorType type, String stem, String read, String written) {
        var tasks = new TaskSeries(worker, sink, "connector", "task", type::equals);
        tasks.counter(
                PREFIX + stem + read + "_total",
                "Records read, before the transforms.",
                task -> task.records().read());
        tasks.counter(
                PREFIX + stem + written + "_total",
                "Records written, after the transforms.",
                task -> task.records().written());
    }

    static String text(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}
