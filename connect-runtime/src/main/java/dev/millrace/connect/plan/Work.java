package dev.millrace.connect.plan;

import java.util.HashSet;
import java.util.Set;

/**
 * The unit of assignment: a connector, or a task of one set of task configs.
 *
 * @param revision identifies a task's set; 0 for a connector, which stays on its worker when its config changes
 */
public record Work(WorkId id, long revision) {
    public static Work of(String connector) {
        return new Work(WorkId.of(connector), 0);
    }

    public static Work of(TaskId task, ConnectorPlan plan) {
        return new Work(WorkId.of(task), plan.tasksRevision());
    }

    /** Returns the work that should run on some worker. */
    public static Set<Work> allOf(PlanImage image) {
        Desired desired = Desired.of(image, Desired.Placement.ALL_HERE);
        Set<Work> all = new HashSet<>();
        desired.connectors().keySet().forEach(connector -> all.add(of(connector)));
        desired.tasks().forEach((id, task) -> all.add(of(id, task.plan())));
        return all;
    }

    /** Returns whether both must not run at once. Input may move between the tasks of different sets. */
    public boolean excludes(Work other) {
        return equals(other)
                || (id.namesTask()
                        && other.id.namesTask()
                        && revision != other.revision
                        && id.connector().equals(other.id.connector()));
    }
}
