package dev.millrace.connect.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a connector. Immutable.
 *
 * @param configRevision grows with each config and is unique within the plan, so that a removed and recreated connector is
 *     not taken for the old one
 * @param taskConfigs the committed configs, by task number
 * @param tasksRevision grows with each commit of task configs; tasks of an older revision must not run
 * @param tasksMadeFrom the connector config at the commit of the task configs; null when there are none, or when compaction
 *     has left an incomplete set, so that the connector must create them again
 * @param fencedTasks the number of tasks whose producers may exist; null if unknown
 * @param fenced whether the producers of all tasks before the current set are fenced
 */
public record ConnectorPlan(
        String name,
        Map<String, String> config,
        long configRevision,
        TargetState target,
        List<Map<String, String>> taskConfigs,
        long tasksRevision,
        @Nullable Map<String, String> tasksMadeFrom,
        @Nullable Integer fencedTasks,
        boolean fenced) {

    static ConnectorPlan fresh(
            String name, Map<String, String> config, long revision, TargetState target, @Nullable Integer fencedTasks) {
        return new ConnectorPlan(name, config, revision, target, List.of(), revision, null, fencedTasks, false);
    }

    ConnectorPlan withConfig(Map<String, String> newConfig, long revision) {
        return new ConnectorPlan(
                name, newConfig, revision, target, taskConfigs, tasksRevision, tasksMadeFrom, fencedTasks, fenced);
    }

    ConnectorPlan withTarget(TargetState newTarget) {
        return new ConnectorPlan(
                name,
                config,
                configRevision,
                newTarget,
                taskConfigs,
                tasksRevision,
                tasksMadeFrom,
                fencedTasks,
                fenced);
    }

    ConnectorPlan withTasks(List<Map<String, String>> configs, long revision) {
        return new ConnectorPlan(
                name, config, configRevision, target, List.copyOf(configs), revision, config, fencedTasks, false);
    }

    ConnectorPlan withIncompleteTasks() {
        return new ConnectorPlan(
                name, config, configRevision, target, taskConfigs, tasksRevision, null, fencedTasks, false);
    }

    ConnectorPlan withFencedTasks(int count) {
        return new ConnectorPlan(
                name, config, configRevision, target, taskConfigs, tasksRevision, tasksMadeFrom, count, true);
    }

    public List<TaskId> tasks() {
        return IntStream.range(0, taskConfigs.size())
                .mapToObj(task -> new TaskId(name, task))
                .toList();
    }
}
