package dev.millrace.connect.plan;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The connectors and tasks that should run on this worker. Immutable. */
public record Desired(SortedMap<String, ConnectorPlan> connectors, SortedMap<TaskId, Task> tasks) {

    /**
     * A task that should run.
     *
     * @param plan the current plan of its connector
     */
    public record Task(TaskId id, Map<String, String> config, ConnectorPlan plan) {

        public boolean paused() {
            return plan.target() == TargetState.PAUSED;
        }
    }

    /** Assigns a part of the plan to this worker. A single worker has all of it. */
    public interface Placement {
        boolean isHere(String connector);

        boolean isHere(TaskId task);

        static Placement of(Set<Work> work) {
            Set<WorkId> ids = work.stream().map(Work::id).collect(Collectors.toSet());
            return new Placement() {
                @Override
                public boolean isHere(String connector) {
                    return ids.contains(WorkId.of(connector));
                }

                @Override
                public boolean isHere(TaskId task) {
                    return ids.contains(WorkId.of(task));
                }
            };
        }

        Placement ALL_HERE = new Placement() {
            @Override
            public boolean isHere(String connector) {
                return true;
            }

            @Override
            public boolean isHere(TaskId task) {
                return true;
            }
        };
    }

    public static Desired of(PlanImage image, Placement placement) {
        SortedMap<String, ConnectorPlan> connectors = new TreeMap<>();
        SortedMap<TaskId, Task> tasks = new TreeMap<>();
        for (ConnectorPlan plan : image.connectors().values()) {
            if (placement.isHere(plan.name())) {
                connectors.put(plan.name(), plan);
            }
            if (plan.target() == TargetState.STOPPED || plan.tasksMadeFrom() == null) {
                continue; // An incomplete set of task configs must not run; the connector creates it again.
            }
            for (TaskId task : plan.tasks()) {
                if (placement.isHere(task)) {
                    tasks.put(task, new Task(task, plan.taskConfigs().get(task.task()), plan));
                }
            }
        }
        return new Desired(connectors, tasks);
    }
}
