package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerMetrics;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.group.WorkerGroup;
import dev.millrace.connect.worker.storage.ActivityStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Reads the {@link WorkerMetrics} from memory. It asks no broker and calls no connector. Any thread. */
public record LocalMetrics(Reconciler reconciler, WorkerGroup group, ActivityStore activities, DiskWatch disks) {

    /** Leaves out the parts of deleted connectors, which may take a while to stop. */
    public WorkerMetrics of(PlanImage image, Function<Map<String, String>, ConnectorType> types) {
        List<WorkerMetrics.Connector> connectors = new ArrayList<>();
        List<WorkerMetrics.Task> tasks = new ArrayList<>();
        Map<String, WorkerMetrics.Restarts> restarts = new HashMap<>();
        Map<String, MirrorFigures> mirrors = new HashMap<>();
        for (Supervisor run : reconciler.runs().values()) {
            PluginThread thread = run.thread();
            ConnectorPlan plan = image.connector(thread.plan().name());
            if (plan == null) {
                continue;
            }
            ConnectorType type = restarts.computeIfAbsent(
                            plan.name(),
                            name -> new WorkerMetrics.Restarts(
                                    types.apply(plan.config()),
                                    reconciler.ledger(name).restarts()))
                    .type();
            mirrors.computeIfAbsent(
                    plan.name(), name -> activities.latest(thread.work().id()).mirror());
            if (thread instanceof TaskThread task) {
                tasks.add(task(task, type));
            } else {
                String className = plan.config().getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, "");
                connectors.add(
                        new WorkerMetrics.Connector(plan.name(), type, className, thread.version(), thread.state()));
            }
        }
        return new WorkerMetrics(
                group.isRebalancing(), group.generation(), connectors, tasks, restarts, troubles(image), mirrors);
    }

    private Map<String, Trouble> troubles(PlanImage image) {
        Map<String, Trouble> troubles = new HashMap<>();
        for (WorkId id : reconciler.runs().keySet()) {
            Trouble trouble = activities.latest(id).trouble();
            if (trouble != null && image.contains(id)) {
                troubles.merge(id.connector(), trouble, BinaryOperator.minBy(Trouble.WORST_FIRST));
            }
        }
        Trouble ofWorker = disks.trouble()
                .or(() -> Optional.ofNullable(group.trouble()).map(HeapWatch.OF_PROCESS::explain))
                .orElse(null);
        if (ofWorker != null) {
            image.connectors().values().stream()
                    .filter(plan -> plan.target() == TargetState.RUNNING)
                    .forEach(plan -> troubles.putIfAbsent(plan.name(), ofWorker));
        }
        return troubles;
    }

    private static WorkerMetrics.Task task(TaskThread task, ConnectorType type) {
        TaskCounters counted = task.counters();
        AbstractJobTask job = task.job();
        RunState state = task.state();
        var records = new WorkerMetrics.Records(
                counted.in(),
                counted.out(),
                counted.skipped(),
                counted.failed() + counted.malformed(),
                counted.retried(),
                job == null ? counted.deadLettered() + counted.malformed() : job.deadLetters(),
                // A task that has ended can't measure its lag.
                state == RunState.RUNNING || state == RunState.PAUSED ? counted.lag() : -1);
        return new WorkerMetrics.Task(task.id(), type, state, records, job == null ? JobFigures.NONE : job.figures());
    }
}
