package dev.millrace.connect.worker;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Changes a connector without changing its config: its target state, its offsets and its list of topics. Any thread. */
record ConnectorControl(ConnectWorker connect) {

    void setTargetState(String name, TargetState target) {
        connect.catchUp();
        connect.plan(name, "Unknown connector " + name);
        connect.execute(new PlanCommand.SetTargetState(name, target));
    }

    ConnectorStatus restart(String name, boolean includeTasks, boolean onlyFailed) {
        var request = new Broadcast.Restart(name, null, includeTasks, onlyFailed);
        ConnectorStatus status = connect.worker()
                .statuses()
                .restarting(
                        request,
                        connect.type(connect.plan(name, "Unknown connector: " + name)
                                        .config())
                                .inKafkaConnect());
        if (includeTasks && !onlyFailed) { // The user accepts the loss: not each source can be read again.
            Futures.get(
                    new DueRepairs(connect.writable())
                            .update(name, problem -> problem.code().isLoss(), List.of()),
                    "forget the lost records of " + name);
        }
        connect.writable().broadcast(request);
        return status;
    }

    void restart(TaskId id) {
        if (!connect.plan(id.connector(), "Unknown connector: " + id.connector())
                .tasks()
                .contains(id)) {
            throw RequestRefusedException.notFound("Unknown task: " + id);
        }
        connect.writable().broadcast(new Broadcast.Restart(id.connector(), id.task(), true, false));
    }

    String alterOffsets(String name, ConnectorOffsets offsets) {
        if (offsets.offsets() == null || offsets.offsets().isEmpty()) {
            throw RequestRefusedException.badRequest(
                    "Partitions / offsets need to be provided for an alter offsets request");
        }
        if (offsets.offsets().stream().anyMatch(Objects::isNull)) {
            throw RequestRefusedException.badRequest(
                    "offsets contains null: give each entry a partition and an offset");
        }
        return connect.worker().offsetRequests().alter(name, stopped(name).config(), offsets);
    }

    void doubtTables(String sink, String reason) {
        Problem doubt = Code.UNVERIFIED.of("{}, so its tables may differ from their source", reason);
        Futures.get(
                new DueRepairs(connect.writable()).update(sink, _ -> false, List.of(doubt)),
                "store the due repairs of " + sink);
    }

    String resetOffsets(String name) {
        // The offsets hold the name of a mirror's slot, so the slot is dropped first.
        MirrorRelease.tryRelease(connect, name, stopped(name).config(), logged -> {});
        return connect.worker().offsetRequests().reset(name, stopped(name).config());
    }

    /** Returns the plan of a stopped connector when its tasks have ended. */
    ConnectorPlan stopped(String name) {
        ConnectorPlan plan = connect.plan(name);
        if (connect.type(plan.config()) == ConnectorType.JOB) {
            throw RequestRefusedException.badRequest(AbstractJobConnector.offsetsRefusal(name));
        }
        if (plan.target() != TargetState.STOPPED) {
            throw RequestRefusedException.badRequest(
                    "Connectors must be in the STOPPED state before their offsets can be modified. This can be done for the"
                            + " specified connector by issuing a 'PUT' request to the '/connectors/" + name
                            + "/stop' endpoint");
        }
        connect.worker().awaitTasksEnded(name);
        return plan;
    }

    Set<String> topics(String name) {
        requireTopicTracking();
        return connect.worker().storage().statuses().topics(name);
    }

    void resetTopics(String name) {
        requireTopicTracking();
        if (!connect.settings().topicTrackingReset()) {
            throw new RequestRefusedException(403, "Topic tracking reset is disabled.");
        }
        connect.worker()
                .storage()
                .statuses()
                .removeTopics(connect.worker().storage().log(), name);
    }

    private void requireTopicTracking() {
        if (!connect.settings().topicTracking()) {
            throw new RequestRefusedException(403, "Topic tracking is disabled.");
        }
    }
}
