package dev.millrace.console.connectors;

import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.console.cluster.Orders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state and the figures of a connector, summed over its tasks.
 *
 * @param rate in records per second
 * @param lag null for a source, and while it is unknown
 * @param error the cause of the first failed part
 * @param deployment the pipeline or other deployment that owns the connector
 */
public record ConnectorRow(
        String name,
        ConnectorType type,
        String plugin,
        RunState state,
        int tasks,
        long runningTasks,
        long failedTasks,
        double rate,
        @Nullable Long lag,
        long failedRecords,
        int warnings,
        @Nullable String error,
        @Nullable String deployment) {

    public static final Orders<ConnectorRow> ORDERS = new Orders<>(ConnectorRow::name)
            .with("state", ConnectorRow::health)
            .with("plugin", row -> row.plugin().substring(row.plugin().lastIndexOf('.') + 1))
            .with("deployment", ConnectorRow::deployment)
            .with("tasks", ConnectorRow::tasks)
            .with("rate", ConnectorRow::rate)
            .with("lag", ConnectorRow::lag)
            .with("errors", row -> row.failedRecords() + row.warnings());

    /** The classes of states, the most urgent first. */
    public enum Health {
        FAILED,
        STARTING,
        RUNNING,
        RESTING
    }

    static ConnectorRow of(StatusDetails details, String plugin, List<Failure> failures, @Nullable String deployment) {
        List<Activity> tasks =
                details.tasks().stream().map(StatusDetails.Part::activity).toList();
        return new ConnectorRow(
                details.name(),
                details.type(),
                plugin,
                details.connector().state(),
                tasks.size(),
                count(details, RunState.RUNNING),
                count(details, RunState.FAILED),
                tasks.stream()
                        .mapToDouble(task -> task.flow().recordsPerSecond())
                        .sum(),
                details.lag(),
                tasks.stream().mapToLong(task -> task.flow().failedRecords()).sum(),
                details.connector().activity().warnings().size()
                        + tasks.stream()
                                .mapToInt(task -> task.warnings().size())
                                .sum(),
                failures.isEmpty() ? null : failures.get(0).cause(),
                deployment);
    }

    static boolean hasFailed(StatusDetails details) {
        return details.connector().state() == RunState.FAILED || count(details, RunState.FAILED) > 0;
    }

    private static long count(StatusDetails details, RunState state) {
        return details.tasks().stream().filter(task -> task.state() == state).count();
    }

    public Health health() {
        if (state == RunState.FAILED || failedTasks > 0) {
            return Health.FAILED;
        }
        if (state == RunState.PAUSED || state == RunState.STOPPED) {
            return Health.RESTING;
        }
        return state == RunState.RUNNING && runningTasks == tasks ? Health.RUNNING : Health.STARTING;
    }
}
