package dev.millrace.connect.plan;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Commands to the plan. Configs are valid. */
public sealed interface PlanCommand {

    String connector();

    /**
     * Creates a connector.
     *
     * @param initial null for the default, RUNNING
     */
    record CreateConnector(
            String connector,
            Map<String, String> config,
            @Nullable TargetState initial) implements PlanCommand {}

    /** Creates or replaces a connector. */
    record PutConnector(String connector, Map<String, String> config) implements PlanCommand {}

    record RemoveConnector(String connector) implements PlanCommand {}

    record SetTargetState(String connector, TargetState target) implements PlanCommand {}

    /** Stops a connector with a mark, or replaces the notes of the same command's mark. */
    record Suspend(String connector, String command, long nowMs, Map<String, String> notes) implements PlanCommand {}

    /** Removes the mark, and restores the former state. */
    record EndSuspension(String connector) implements PlanCommand {}

    /**
     * Sets the task configs that a running connector has returned.
     *
     * @param configRevision of the config that the connector was started with; the command has no effect if there is a
     *     newer one
     */
    record SetTaskConfigs(String connector, long configRevision, List<Map<String, String>> configs)
            implements PlanCommand {}

    /**
     * Records that former tasks are fenced, and that this number of tasks is about to start with exactly-once.
     *
     * @param tasksRevision of these tasks; the command has no effect if there is a newer one
     */
    record FenceTasks(String connector, int count, long tasksRevision) implements PlanCommand {}
}
