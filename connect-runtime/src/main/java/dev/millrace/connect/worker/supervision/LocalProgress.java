package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the counters of the connectors and tasks that run on this worker. */
public record LocalProgress(Map<WorkId, Supervisor> runs, UnaryOperator<String> hideSecrets) {

    public WorkerProgress of(PlanImage image, Function<Map<String, String>, ConnectorType> types) {
        List<WorkerProgress.Connector> connectors = new ArrayList<>();
        List<WorkerProgress.SourceTask> sources = new ArrayList<>();
        List<WorkerProgress.SinkTask> sinks = new ArrayList<>();
        for (ConnectorPlan plan : image.connectors().values()) {
            ConnectorType type = types.apply(plan.config());
            Supervisor own = runs.get(WorkId.of(plan.name()));
            connectors.add(
                    own == null
                            ? new WorkerProgress.Connector(plan.name(), type, RunState.UNASSIGNED, false, null)
                            : new WorkerProgress.Connector(
                                    plan.name(), type, state(own), isSettled(plan, own), error(own)));
            for (TaskId id : plan.tasks()) {
                Supervisor run = runs.get(WorkId.of(id));
                if (run != null && run.thread() instanceof TaskThread task) {
                    TaskCounters counted = task.counters();
                    RunState state = state(run);
                    boolean idle = counted.idle() && state == RunState.RUNNING;
                    if (type == ConnectorType.SOURCE) {
                        sources.add(new WorkerProgress.SourceTask(
                                id,
                                state,
                                counted.in(),
                                counted.out(),
                                counted.skipped(),
                                counted.failed(),
                                counted.uncommitted(),
                                idle,
                                error(run)));
                    } else {
                        sinks.add(new WorkerProgress.SinkTask(
                                id,
                                state,
                                counted.in(),
                                counted.out(),
                                counted.skipped(),
                                counted.failed(),
                                counted.deadLettered(),
                                idle,
                                error(run)));
                    }
                }
            }
        }
        return new WorkerProgress(List.copyOf(connectors), List.copyOf(sources), List.copyOf(sinks));
    }

    /** Callers end at the first failure, unless the connector's own config asks for restarts. */
    private static RunState state(Supervisor run) {
        RunState state = run.thread().state();
        return state == RunState.FAILED
                        && run.hasBudget()
                        && run.thread().plan().config().containsKey(RestartPolicy.ATTEMPTS)
                ? RunState.RESTARTING
                : state;
    }

    private boolean isSettled(ConnectorPlan plan, Supervisor run) {
        if (plan.target() != TargetState.RUNNING || state(run) == RunState.FAILED) {
            return true;
        }
        return run.thread() instanceof ConnectorThread connector
                && connector.plan().configRevision() == plan.configRevision()
                && connector.tasksMade()
                && plan.tasks().stream().allMatch(id -> isUnderWay(Work.of(id, plan)));
    }

    private boolean isUnderWay(Work work) {
        Supervisor run = runs.get(work.id());
        return run != null && run.thread().work().equals(work) && run.thread().state() != RunState.UNASSIGNED;
    }

    private @Nullable String error(Supervisor run) {
        Throwable failure = run.thread().failure();
        if (failure != null) {
            return hideSecrets.apply(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
        String skipped =
                run.thread() instanceof TaskThread task ? task.counters().lastError() : null;
        return skipped == null ? null : hideSecrets.apply(skipped);
    }
}
