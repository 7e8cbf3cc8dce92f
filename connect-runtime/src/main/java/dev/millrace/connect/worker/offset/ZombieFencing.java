package dev.millrace.connect.worker.offset;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.TaskThread;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps exactly-once source tasks of an older set from writing (KIP-618). Such a task may wake up on a paused worker, while a task of
 * another number has its input. Task 0 of each set fences them; the other tasks wait for its record in the config topic.
 */
public record ZombieFencing(WorkerConfig config, WorkerStorage storage, Clients clients, Admin admin) {
    private static final long WAIT_MS = 20;

    /**
     * Prepares a task's transactions. Task's thread only.
     *
     * @param initTransactions fences earlier producers of this task
     * @throws CancellationException if the task has to stop meanwhile
     */
    public void prepare(Clients.Owner owner, TaskThread thread, Runnable initTransactions) {
        for (ConnectorPlan plan = current(thread); plan == null || !plan.fenced(); plan = current(thread)) {
            if (plan != null && thread.id().task() == 0) {
                // A single task fences its single predecessor by itself.
                if (plan.taskConfigs().size() > 1 || !Objects.equals(plan.fencedTasks(), 1)) {
                    fence(owner);
                }
                storage.execute(new PlanCommand.FenceTasks(
                        plan.name(), plan.taskConfigs().size(), plan.tasksRevision()));
            } else {
                pause(thread);
            }
        }
        try {
            initTransactions.run();
        } catch (KafkaException e) {
            throw explain(e, List.of(Clients.transactionalId(config.groupId(), owner.task())));
        }
        // A newer set may have done its fencing before this producer existed.
        storage.log().readToEndNow(config.configTopic().name());
        while (current(thread) == null) {
            pause(thread);
        }
    }

    /** Returns null if the task's set is replaced. The reconciler then stops the task. */
    private @Nullable ConnectorPlan current(TaskThread thread) {
        ConnectorPlan plan = storage.plan().image().connector(thread.id().connector());
        return plan != null && plan.tasksRevision() == thread.plan().tasksRevision() ? plan : null;
    }

    private static void pause(TaskThread thread) {
        if (!thread.pause(WAIT_MS)) {
            throw new CancellationException("Task " + thread.id() + " stops before its start");
        }
    }

    /** Fences all tasks of a connector that may have a producer. */
    void fence(Clients.Owner owner) {
        String connector = owner.task().connector();
        ConnectorPlan plan = storage.plan().image().connector(connector);
        int ofDeleted = Mirror.isEnabled(owner.config()) ? 1 : 0; // Only a mirror's number of tasks is known.
        int count = plan == null ? ofDeleted : Objects.requireNonNullElse(plan.fencedTasks(), 0);
        if (count == 0 || config.exactlyOnceSource() != WorkerConfig.ExactlyOnceSource.ENABLED) {
            return;
        }
        List<String> ids = IntStream.range(0, count)
                .mapToObj(task -> Clients.transactionalId(config.groupId(), new TaskId(connector, task)))
                .toList();
        try (Admin own = Clients.overridesAdmin(owner.config()) || clients.writesElsewhere(owner)
                ? clients.targetAdmin(owner)
                : null) {
            Futures.get(
                    Objects.requireNonNullElse(own, admin).fenceProducers(ids).all(),
                    "fence the former tasks of " + connector);
        } catch (ConnectException e) {
            throw explain(e, ids);
        }
    }

    private static KafkaException explain(KafkaException failure, List<String> transactionalIds) {
        List<Right> rights = transactionalIds.stream()
                .map(id -> new Right(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id))
                .toList();
        return MissingAclException.of(failure, any -> Login.CONNECTOR.needs(rights))
                .map(KafkaException.class::cast)
                .orElse(failure);
    }
}
