package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Windowing;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Builds the suppression of a table's changes. */
final class Suppression {

    private static final String PREFIX = "KTABLE-SUPPRESS-";

    private final TopologyGraph graph;
    private final Set<Windowing> windowings = new LinkedHashSet<>();
    private final Set<PlanNode> localAggregates = new LinkedHashSet<>();
    private final Set<PlanNode> localLimits = new LinkedHashSet<>();
    private boolean followsCache;

    private Suppression(TopologyGraph graph) {
        this.graph = graph;
    }

    static <K, V> KTable<K, V> add(TableStage<K, V> table, Suppressed<?> suppressed) {
        TopologyGraph graph = table.graph();
        String name = graph.names.or(suppressed.name(), PREFIX);
        // The changelog has other records than that of Kafka Streams, and so another name.
        String storeName = suppressed.name() != null ? name + "-buffer" : graph.names.next(PREFIX + "BUFFER-");
        Suppressed.BufferConfig buffer = suppressed.buffer();
        var store = new StoreSpec(
                storeName, table.keySerde(), table.valueSerde(), null, buffer.logged(), buffer.topicConfig(), false);
        Duration limit = suppressed.timeLimit();
        Step step = limit != null
                ? new WindowStep.SuppressUntilLimit(limit.toMillis(), buffer, store.withLayout("held-changes"))
                : new Suppression(graph).untilClosed(table.node(), buffer, store.withLayout("held-windows"));
        return new TableStage<>(graph, graph.add(name, step, table.node()), table.keySerde(), table.valueSerde(), null);
    }

    private Step untilClosed(PlanNode table, Suppressed.BufferConfig buffer, StoreSpec store) {
        findWindows(table, true);
        return new WindowStep.SuppressUntilClosed(
                List.copyOf(windowings),
                List.copyOf(localAggregates),
                List.copyOf(localLimits),
                followsCache,
                buffer,
                store);
    }

    /**
     * Follows each way upstream to its windowed aggregate.
     *
     * @param local whether no repartition topic lies between the node and the suppression
     */
    private void findWindows(PlanNode node, boolean local) {
        followsCache |= local && node.step().stores().stream().anyMatch(StoreSpec::cached);
        if (local && node.step() instanceof WindowStep.SuppressUntilLimit) {
            localLimits.add(node);
        }
        PlanNode writer = graph.beforeRepartition(node);
        if (node.step() instanceof WindowStep.Aggregate aggregate) {
            windowings.add(aggregate.windowing());
            if (local) {
                localAggregates.add(node);
            }
        } else if (writer != null) {
            findWindows(writer, false);
        } else if (node.parents().isEmpty()) {
            throw new TopologyException("Suppressed.untilWindowCloses needs windows, but the rows from '" + node.name()
                    + "' pass no windowed aggregate: use it after windowedBy, or use Suppressed.untilTimeLimit.");
        } else {
            node.parents().forEach(parent -> findWindows(parent, local));
        }
    }
}
