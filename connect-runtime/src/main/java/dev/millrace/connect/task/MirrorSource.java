package dev.millrace.connect.task;

import dev.millrace.rows.connect.Mirror;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.jspecify.annotations.Nullable;

/** Reads all rows of a mirror, each time with a new task of its connector. A task that follows a log has no end. Task's thread only. */
public final class MirrorSource {

    private final Supplier<SourceTask> tasks;
    private final Function<PluginMetrics, SourceTaskContext> contexts;
    private final InstanceMetrics metrics;
    private final Supplier<Optional<Boolean>> caughtUp;
    private final Supplier<List<String>> declaredTopics;
    private volatile List<String> lastTopics = List.of();
    private @Nullable SourceTask task;

    /** The last two read the metrics of the present task. */
    public MirrorSource(
            Supplier<SourceTask> tasks,
            Function<PluginMetrics, SourceTaskContext> contexts,
            PluginMetrics metrics,
            Supplier<Optional<Boolean>> caughtUp,
            Supplier<List<String>> declaredTopics) {
        this.tasks = tasks;
        this.contexts = contexts;
        this.metrics = new InstanceMetrics(metrics);
        this.caughtUp = caughtUp;
        this.declaredTopics = declaredTopics;
    }

    void start(boolean allowsLog) {
        SourceTaskContext context = contexts.apply(metrics);
        task = tasks.get();
        task.initialize(context);
        Map<String, String> settings = new HashMap<>(context.configs());
        if (!allowsLog) {
            settings.put(Mirror.USES_LOG, "false");
        }
        task.start(settings);
    }

    boolean isReading() {
        return task != null;
    }

    /** Returns the next rows, and stops the task after the last. */
    List<SourceRecord> poll() {
        // Asked first, so that the poll still shows the task's last rows or its failure.
        boolean wasCaughtUp = caughtUp.get()
                .orElseThrow(() -> new ConnectException(
                        "This connector does not tell when it has read all rows, so it can't be a mirror; remove "
                                + Mirror.ENABLE));
        try {
            List<SourceRecord> rows =
                    Objects.requireNonNullElse(Objects.requireNonNull(task).poll(), List.of());
            if (rows.isEmpty() && wasCaughtUp) {
                lastTopics = declaredTopics.get();
                stop();
            }
            return rows;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted in poll", e);
        }
    }

    /** Returns the topics of the present reading, or else of the last. Any thread. */
    List<String> topics() {
        List<String> present = declaredTopics.get();
        return present.isEmpty() ? lastTopics : present;
    }

    void stop() {
        SourceTask started = task;
        task = null;
        try {
            if (started != null) {
                started.stop();
            }
        } finally {
            metrics.clear();
        }
    }
}
