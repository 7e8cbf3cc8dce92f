package dev.millrace.connect.plan;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An immutable snapshot of the plan, by connector name. Any thread. */
public record PlanImage(Map<String, ConnectorPlan> connectors, long version, Map<String, Suspended> suspended) {

    public static final PlanImage EMPTY = new PlanImage(Map.of(), 0, Map.of());

    public boolean contains(WorkId id) {
        ConnectorPlan plan = connectors.get(id.connector());
        return plan != null
                && (!id.namesTask()
                        || (plan.target() != TargetState.STOPPED
                                && id.task() < plan.taskConfigs().size()));
    }

    public @Nullable ConnectorPlan connector(String name) {
        return connectors.get(name);
    }
}
