package dev.millrace.connect.worker;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.offset.OffsetRequests;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Removes some offsets of a source, also of a deleted one, so that it reads those partitions again. One thread. */
public final class SourceReload {

    private final ConnectWorker worker;
    private final String name;
    private final Map<String, String> config;
    private final Predicate<Map<String, ? extends @Nullable Object>> selected;
    private @Nullable TargetState interrupted;

    /** @param config the one with which the source will run */
    public SourceReload(
            ConnectWorker worker,
            String name,
            Map<String, String> config,
            Predicate<Map<String, ? extends @Nullable Object>> selected) {
        this.worker = worker;
        this.name = name;
        this.config = config;
        this.selected = selected;
    }

    /** Returns the selected partitions that this worker knows. It does not wait for a killed task's transaction to end. */
    public List<Map<String, @Nullable Object>> partitions() {
        return worker.worker().storage().offsets().of(name).keySet().stream()
                .filter(partition -> partition != null && selected.test(partition))
                .toList();
    }

    /** Stops the source if it exists, and removes the offsets. */
    public void begin() {
        ConnectorPlan present = worker.worker().storage().plan().image().connector(name);
        if (present != null) {
            interrupted = present.target();
            worker.setTargetState(name, TargetState.STOPPED);
            worker.awaitStopped(name);
        }
        OffsetRequests offsets = worker.worker().offsetRequests();
        offsets.alter(
                name,
                config,
                new ConnectorOffsets(offsets.lastOfSource(name, config).keySet().stream()
                        .filter(partition -> partition != null && selected.test(partition))
                        .map(partition -> new ConnectorOffsets.Entry(partition, null))
                        .toList()));
    }

    /** Returns the source to its state. */
    public void end() {
        if (interrupted != null) {
            worker.setTargetState(name, interrupted);
        }
    }
}
