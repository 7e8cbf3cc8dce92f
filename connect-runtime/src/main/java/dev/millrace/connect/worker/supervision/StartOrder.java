package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.rows.contract.LogStatus.Phase;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Starts a task when the connectors in its {@link StartAfter} have caught up, on any worker. A task has caught up for as long as its
 * connector keeps its config, so a later restart waits for no system that is down. Any thread.
 */
public record StartOrder(PlanStore plan, ActivityStore activities) {

    /** Returns parts that wait before they create a task. */
    public TaskThread.Parts before(TaskThread.Parts parts) {
        return (task, thread) -> {
            List<String> others = StartAfter.of(task.plan().config());
            thread.awaitOthers(() -> behind(others));
            return parts.assemble(task, thread);
        };
    }

    /** Returns those of the connectors that have yet to catch up. A deleted or stopped one is not among them. */
    public List<String> behind(Collection<String> connectors) {
        return connectors.stream().filter(this::isBehind).toList();
    }

    /** Returns whether a connector with one task is behind, and neither paused, failed nor in trouble. */
    public boolean isCatchingUp(String name) {
        return isBehind(name)
                && Stream.of(WorkId.of(name), new WorkId(name, 0))
                        .map(activities::of)
                        .noneMatch(part -> part.state() == RunState.PAUSED
                                || part.state() == RunState.FAILED
                                || part.trouble() != null);
    }

    /** Returns whether a mirror has caught up, and finds no table for a topic. Transforms may rename its topics, unless it follows a log. */
    public boolean lacksTable(String mirror, String topic) {
        MirrorFigures figures = activities.of(new WorkId(mirror, 0)).mirror();
        ConnectorPlan connector = plan.image().connector(mirror);
        if (figures == null || connector == null || !figures.lacks(topic) || isBehind(mirror)) {
            return false;
        }
        return !figures.allAre(Phase.COMPARED) || !connector.config().containsKey(ConnectorDefinition.TRANSFORMS);
    }

    public boolean isBehind(String name) {
        ConnectorPlan connector = plan.image().connector(name);
        if (connector == null || connector.target() == TargetState.STOPPED) {
            return false;
        }
        if (!connector.config().equals(connector.tasksMadeFrom())) {
            return true;
        }
        if (connector.tasks().isEmpty()) {
            // After a stop, the connector has yet to create its tasks again.
            Activity own = activities.of(WorkId.of(name));
            return own.state() != RunState.RUNNING || own.configOffset() < plan.lastOffset(name);
        }
        return !connector.tasks().stream()
                .allMatch(task ->
                        Objects.equals(activities.of(WorkId.of(task)).caughtUpRevision(), connector.tasksRevision()));
    }
}
