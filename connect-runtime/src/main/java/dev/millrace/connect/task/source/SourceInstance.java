package dev.millrace.connect.task.source;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.jspecify.annotations.Nullable;

/**
 * The current instance of a source's task. A {@link TableSourceTask} tells its state itself, and any other task may tell it in its documented
 * metrics. One thread reads the task, and any thread its state.
 */
public final class SourceInstance {

    private final Metrics registry;

    private final MetricName caughtUp;
    private final MetricName remaining;
    private final MetricName topics;
    private volatile @Nullable SourceTask task;

    /** @param metrics the task's part of the registry */
    public SourceInstance(Metrics registry, PluginMetrics metrics) {
        this.registry = registry;
        // The metrics of a failed task are closed, and make no more names.
        this.caughtUp = metrics.metricName("caught-up", "", new LinkedHashMap<>());
        this.remaining = metrics.metricName("records-remaining", "", new LinkedHashMap<>());
        this.topics = metrics.metricName("topics", "", new LinkedHashMap<>());
    }

    public void start(SourceTask next, SourceTaskContext context) {
        task = next;
        next.initialize(context);
        next.start(context.configs());
    }

    public boolean isStarted() {
        return task != null;
    }

    public List<SourceEvent> read() throws InterruptedException {
        return task instanceof TableSourceTask tables
                ? tables.read()
                : SourceEvent.ofRows(
                        Objects.requireNonNullElse(Objects.requireNonNull(task).poll(), List.of()));
    }

    /** Returns the next rows, for a reader that stores no offsets. */
    public List<SourceRecord> readRows() throws InterruptedException {
        return read().stream()
                .flatMap(event -> event instanceof SourceEvent.Rows rows ? rows.records().stream() : Stream.empty())
                .toList();
    }

    /** Returns empty if the task does not tell. */
    public Optional<Boolean> isCaughtUp() {
        return task instanceof TableSourceTask tables
                ? Optional.of(tables.isCaughtUp())
                : metric(caughtUp, Number.class).map(flag -> flag.intValue() != 0);
    }

    public long remainingRows() {
        return task instanceof TableSourceTask tables
                ? tables.remainingRows()
                : metric(remaining, Number.class).orElse(-1).longValue();
    }

    public List<String> topics() {
        return task instanceof TableSourceTask tables
                ? tables.topics()
                : Stream.of(metric(topics, String.class).orElse("").split(",", -1))
                        .map(String::strip)
                        .filter(topic -> !topic.isEmpty())
                        .toList();
    }

    public List<String> topicsToCreate() {
        return task instanceof TableSourceTask tables ? tables.topicsToCreate() : List.of();
    }

    private <T> Optional<T> metric(MetricName name, Class<T> type) {
        return Optional.ofNullable(task)
                .map(started -> registry.metric(name))
                .map(Metric::metricValue)
                .filter(type::isInstance)
                .map(type::cast);
    }

    public void stop() {
        SourceTask started = task;
        task = null;
        if (started != null) {
            started.stop();
        }
    }
}
