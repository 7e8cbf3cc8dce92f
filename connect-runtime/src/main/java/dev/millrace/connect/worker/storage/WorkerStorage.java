package dev.millrace.connect.worker.storage;

import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.statemachine.Decision;

/** The worker's topics, and their contents in memory. */
public record WorkerStorage(
        StorageLog log,
        PlanStore plan,
        OffsetStore offsets,
        StatusStore statuses,
        ActivityStore activities,
        PeerCalls peers,
        ConfigWriter configWriter)
        implements AutoCloseable {
    public Decision<PlanEvent> execute(PlanCommand command) {
        return plan.execute(configWriter, command);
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
