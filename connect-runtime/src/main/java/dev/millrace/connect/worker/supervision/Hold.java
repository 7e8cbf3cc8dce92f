package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.Work;
import java.util.Set;
import java.util.stream.Collectors;

/** The part of its work that a worker does not start yet. */
public enum Hold {
    NOTHING,
    /** The tasks whose connector has a newer config. They start when it has replaced their configs. */
    OUTDATED_TASKS,
    EVERYTHING;

    /** Returns the work that may start. */
    Set<Work> passing(Set<Work> work, PlanImage image) {
        return switch (this) {
            case NOTHING -> work;
            case OUTDATED_TASKS ->
                work.stream().filter(part -> !isOutdatedTask(part, image)).collect(Collectors.toSet());
            case EVERYTHING -> Set.of();
        };
    }

    private static boolean isOutdatedTask(Work work, PlanImage image) {
        ConnectorPlan plan = image.connector(work.id().connector());
        return work.id().namesTask() && plan != null && !plan.config().equals(plan.tasksMadeFrom());
    }
}
