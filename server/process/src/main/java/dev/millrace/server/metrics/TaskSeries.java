package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import dev.millrace.connect.worker.answer.WorkerMetrics.Task;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Reports families with one series for each task of some types. A negative figure is unknown, and has no series.
 *
 * @param nameLabel the label for the connector's name
 * @param numberLabel the label for the task's number
 */
record TaskSeries(
        WorkerMetrics worker, MetricSink sink, String nameLabel, String numberLabel, Predicate<ConnectorType> types) {

    void counter(String name, String help, ToLongFunction<Task> figure) {
        add(sink.counter(name, help, nameLabel, numberLabel), figure);
    }

    /** Reports several counts for each task, by the value of a further label. */
    void counters(String name, String help, String label, Function<Task, Map<String, Long>> figures) {
        Family family = sink.counter(name, help, nameLabel, numberLabel, label);
        worker.tasks().stream()
                .filter(task -> types.test(task.type()))
                .forEach(task -> figures.apply(task)
                        .forEach((value, count) -> family.add(count, task.id().connector(), number(task), value)));
    }

    void gauge(String name, String help, ToLongFunction<Task> figure) {
        add(sink.gauge(name, help, nameLabel, numberLabel), figure);
    }

    private void add(Family family, ToLongFunction<Task> figure) {
        for (Task task : worker.tasks()) {
            long value = types.test(task.type()) ? figure.applyAsLong(task) : -1;
            if (value >= 0) {
                family.add((double) value, task.id().connector(), number(task));
            }
        }
    }

    /** Reports 1 with a text as a further label. */
    void text(String name, String label, Function<Task, String> text) {
        Family family = sink.gauge(name, "1, with the label " + label + ".", nameLabel, numberLabel, label);
        worker.tasks().stream()
                .filter(task -> types.test(task.type()))
                .forEach(task -> family.add(1, task.id().connector(), number(task), text.apply(task)));
    }

    /** Reports the automatic restarts, which count for a connector as a whole. */
    void restarts(String name) {
        Family family = sink.counter(name, "Automatic restarts on this worker.", nameLabel);
        worker.restarts().forEach((connector, restarts) -> {
            if (types.test(restarts.type())) {
                family.add((double) restarts.count(), connector);
            }
        });
    }

    private static String number(Task task) {
        return Integer.toString(task.id().task());
    }
}
