package dev.millrace.operations.cluster.nodes;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.RunState;
import java.util.Collections;
import java.util.List;

/**
 * A Connect worker with the work that runs on it.
 *
 * @param id host:port
 * @param local whether it is this process's worker
 * @param connectors includes jobs
 */
public record WorkerLoad(String id, boolean local, long connectors, long tasks, long failedTasks) {
    /** Returns the members of a worker's group. */
    public static List<WorkerLoad> of(ConnectWorker worker) {
        List<ConnectorStatus> statuses = EachConnector.read(worker, worker::status);
        return worker.worker().workers().stream()
                .sorted()
                .map(id -> of(id, id.equals(worker.settings().workerId()), statuses))
                .toList();
    }

    private static WorkerLoad of(String id, boolean local, List<ConnectorStatus> statuses) {
        List<RunState> tasks = statuses.stream()
                .flatMap(status -> status.tasks().stream())
                .filter(task -> task.workerId().equals(id) && task.state() != RunState.UNASSIGNED)
                .map(ConnectorStatus.Task::state)
                .toList();
        long connectors = statuses.stream()
                .map(ConnectorStatus::connector)
                .filter(connector -> connector.workerId().equals(id) && connector.state() != RunState.UNASSIGNED)
                .count();
        return new WorkerLoad(id, local, connectors, tasks.size(), Collections.frequency(tasks, RunState.FAILED));
    }
}
