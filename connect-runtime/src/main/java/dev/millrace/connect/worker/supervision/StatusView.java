package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Suspended;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.group.WorkerGroup;
import dev.millrace.connect.worker.storage.StatusStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers requests for the status of connectors and tasks, wherever they run. Any thread. */
public record StatusView(
        WorkerStorage storage, WorkerGroup group, DiskWatch disks, String workerId, InstantSource clock) {

    /** Returns the status, in which a running connector has failed if all its tasks have. */
    public ConnectorStatus status(ConnectorPlan plan, ConnectorType type) {
        List<ConnectorStatus.Task> tasks = tasks(plan.name());
        ConnectorStatus.Connector own = connector(plan.name());
        if (own.state() == RunState.RUNNING
                && !tasks.isEmpty()
                && tasks.size() >= plan.taskConfigs().size()
                && tasks.stream().allMatch(task -> task.state() == RunState.FAILED)) {
            own = new ConnectorStatus.Connector(
                    RunState.FAILED,
                    own.workerId(),
                    "All tasks have failed. Task " + tasks.get(0).id() + ": "
                            + tasks.get(0).trace(),
                    own.version());
        }
        return new ConnectorStatus(plan.name(), own, tasks, type);
    }

    /** Returns the status that a restart leads to. */
    public ConnectorStatus restarting(Broadcast.Restart request, ConnectorType type) {
        String name = request.connector();
        ConnectorStatus.Connector own = connector(name);
        if (request.covers(WorkId.of(name), own.state() == RunState.FAILED)) {
            own = new ConnectorStatus.Connector(RunState.RESTARTING, own.workerId(), own.trace(), own.version());
        }
        List<ConnectorStatus.Task> tasks = tasks(name).stream()
                .map(task -> request.covers(new WorkId(name, task.id()), task.state() == RunState.FAILED)
                        ? new ConnectorStatus.Task(
                                task.id(), RunState.RESTARTING, task.workerId(), task.trace(), task.version())
                        : task)
                .toList();
        return new ConnectorStatus(name, own, tasks, type);
    }

    public StatusDetails details(ConnectorPlan plan, ConnectorType type) {
        boolean current = isCurrent(WorkId.of(plan.name()))
                && plan.tasks().stream().map(WorkId::of).allMatch(this::isCurrent)
                && plan.equals(storage.plan().image().connector(plan.name()));
        ConnectorStatus status = status(plan, type);
        return new StatusDetails(
                status.name(),
                status.type(),
                current,
                part(
                        WorkId.of(status.name()),
                        status.connector().state(),
                        status.connector().workerId()),
                status.tasks().stream()
                        .map(task -> part(new WorkId(status.name(), task.id()), task.state(), task.workerId()))
                        .toList(),
                null,
                trouble(plan));
    }

    /** Returns the worst trouble of a connector and its tasks; null while their records get through. */
    public @Nullable Trouble trouble(ConnectorPlan plan) {
        Suspended suspended = storage.plan().image().suspended().get(plan.name());
        if (suspended != null) {
            return new Trouble(Trouble.State.STALLED, suspended.reason(), suspended.sinceMs());
        }
        // A full disk explains the parts' own waits and timeouts, which other workers can't even publish.
        return disks.trouble()
                .filter(full -> plan.target() == TargetState.RUNNING)
                .orElse(ownTrouble(plan));
    }

    private @Nullable Trouble ownTrouble(ConnectorPlan plan) {
        Stream<@Nullable Trouble> ofParts = Stream.concat(
                        Stream.of(WorkId.of(plan.name())), plan.tasks().stream().map(WorkId::of))
                .map(id -> storage.activities().latest(id).trouble());
        Trouble cutOff = plan.target() == TargetState.RUNNING ? group.trouble() : null;
        return Stream.concat(ofParts, Stream.ofNullable(cutOff).map(HeapWatch.OF_PROCESS::explain))
                .filter(Objects::nonNull)
                .min(Trouble.WORST_FIRST)
                .orElse(null);
    }

    /** Returns the figures of a mirror; null for another connector. */
    public @Nullable MirrorFigures mirror(String connector) {
        MirrorFigures ofTask =
                storage.activities().latest(new WorkId(connector, 0)).mirror();
        return ofTask != null
                ? ofTask
                : storage.activities().latest(WorkId.of(connector)).mirror();
    }

    private boolean isCurrent(WorkId id) {
        Activity activity = storage.activities().of(id);
        StatusStore.Status stored = storage.statuses().of(id);
        return stored != null
                && stored.state() == activity.state()
                && !activity.isJobStarting()
                && activity.configOffset() >= storage.plan().lastOffset(id.connector());
    }

    private StatusDetails.Part part(WorkId id, RunState state, String owner) {
        Activity activity = storage.activities().latest(id);
        Long progressMs = activity.flow().lastProgressAt();
        return new StatusDetails.Part(
                id.namesTask() ? id.task() : null,
                state,
                owner,
                progressMs == null ? null : Math.max(0, clock.millis() - progressMs),
                activity.at(clock.millis()));
    }

    private ConnectorStatus.Connector connector(String name) {
        StatusStore.Status status = storage.statuses().connector(name);
        return status == null
                ? new ConnectorStatus.Connector(RunState.UNASSIGNED, workerId, null, null)
                : new ConnectorStatus.Connector(state(status), status.workerId(), status.trace(), status.version());
    }

    /** Returns the tasks that are planned or still stopping. */
    public List<ConnectorStatus.Task> tasks(String connector) {
        List<ConnectorStatus.Task> tasks = new ArrayList<>();
        storage.statuses().tasks(connector).forEach((id, status) -> {
            if (!isOrphaned(status) || storage.plan().image().contains(WorkId.of(id))) {
                tasks.add(new ConnectorStatus.Task(
                        id.task(), state(status), status.workerId(), trace(WorkId.of(id), status), status.version()));
            }
        });
        return tasks;
    }

    /** Kafka Connect has no state for a task that runs and passes no records, so its trace has the cause. */
    private @Nullable String trace(WorkId task, StatusStore.Status status) {
        Trouble trouble =
                disks.trouble().orElse(storage.activities().latest(task).trouble());
        return state(status) == RunState.RUNNING && trouble != null ? trouble.line() : status.trace();
    }

    private RunState state(StatusStore.Status status) {
        return status.state() == RunState.RUNNING && isOrphaned(status) ? RunState.UNASSIGNED : status.state();
    }

    private boolean isOrphaned(StatusStore.Status status) {
        Set<String> workers = group.workers();
        return workers.isEmpty() ? group.isCutOff() : !workers.contains(status.workerId());
    }
}
