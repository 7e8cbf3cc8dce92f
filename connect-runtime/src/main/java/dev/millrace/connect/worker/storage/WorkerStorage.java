package dev.millrace.connect.worker.storage;

import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.statemachine.Decision;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** The worker's topics, and their contents in memory. */
public record WorkerStorage(
        StorageLog log,
        PlanStore plan,
        OffsetStore offsets,
        StatusStore statuses,
        ActivityStore activities,
        PeerCalls peers,
        @Nullable PositionStore positions,
        ConfigWriter configWriter)
        implements AutoCloseable {
    public Decision<PlanEvent> execute(PlanCommand command) {
        return plan.execute(configWriter, command);
    }

    /**
     * Returns the positions for one task; null if the worker has no topic for them.
     *
     * @param admin looks up the ends of the topics that the task writes
     */
    public @Nullable TaskPositions positionsOf(String connector, Admin admin) {
        return positions == null ? null : new TaskPositions(this, positions, connector, admin);
    }

    public void broadcast(Broadcast broadcast) {
        plan.broadcast(configWriter, broadcast);
    }

    @Override
    public void close() {
        peers.close();
        configWriter.close();
        log.close();
    }
}
