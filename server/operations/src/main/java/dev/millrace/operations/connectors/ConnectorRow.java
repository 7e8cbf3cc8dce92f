package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.cluster.Orders;
import org.jspecify.annotations.Nullable;

/**
 * The state and the figures of a connector, summed over its tasks.
 *
 * @param rate in records per second
 * @param lag null for a source, and while it is unknown
 * @param error the cause of a trouble
 * @param since the start of that trouble
 * @param deployment the pipeline or other deployment that owns the connector
 */
public record ConnectorRow(
        String name,
        ConnectorType type,
        String plugin,
        Health.State state,
        int tasks,
        long runningTasks,
        long failedTasks,
        double rate,
        @Nullable Long lag,
        long failedRecords,
        int warnings,
        @Nullable String error,
        @Nullable Long since,
        @Nullable String deployment) {

    public static final Orders<ConnectorRow> ORDERS = new Orders<>(ConnectorRow::name)
            .with("state", ConnectorRow::state)
            .with("plugin", row -> row.plugin().substring(row.plugin().lastIndexOf('.') + 1))
            .with("deployment", ConnectorRow::deployment)
            .with("tasks", ConnectorRow::tasks)
            .with("rate", ConnectorRow::rate)
            .with("lag", ConnectorRow::lag)
            .with("errors", row -> row.failedRecords() + row.warnings());

    static ConnectorRow of(StatusDetails details, String plugin, Health health, @Nullable String deployment) {
        return new ConnectorRow(
                details.name(),
                details.type(),
                plugin,
                health.state(),
                details.tasks().size(),
                count(details, RunState.RUNNING),
                count(details, RunState.FAILED),
                details.recordsPerSecond(),
                details.lag(),
                details.failedRecords(),
                details.parts()
                        .mapToInt(part -> part.activity().warnings().size())
                        .sum(),
                health.state().isTrouble() ? health.cause() : null,
                health.since(),
                deployment);
    }

    private static long count(StatusDetails details, RunState state) {
        return details.tasks().stream().filter(task -> task.state() == state).count();
    }
}
