package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.ValueJoiner;
import dev.millrace.streams.plan.JoinType;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.TableStep;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** Builds the join of two tables by key. */
final class TableJoin {

    private static final String MERGE = "KTABLE-MERGE-";

    private TableJoin() {}

    static <K, VR> TableStage<K, VR> add(
            TableStage<K, ?> table,
            TableStage<K, ?> other,
            ValueJoiner<?, ?, ? extends VR> joiner,
            JoinType type,
            @Nullable Named named,
            @Nullable Materialized<K, VR> materialized) {
        TableStage<K, ?> left = table.partitionedByKey(other.keySerde(), TableKeys.areWindowed(other.node()));
        TableStage<K, ?> right = other.partitionedByKey(left.keySerde(), TableKeys.areWindowed(left.node()));
        TopologyGraph graph = left.graph();
        String storeName = materialized == null ? null : graph.names.ofStore(materialized, MERGE);
        String name = graph.names.numberedOr(named, MERGE);
        graph.names.skip(2); // Kafka Streams has an operator for each side.
        boolean sharedOrigin =
                !Collections.disjoint(left.node().lineage(), right.node().lineage());
        var step = new TableStep.Join(Erased.joiner(joiner), type, sharedOrigin);
        PlanNode join = graph.add(name, step, left.node(), right.node());
        var result = new TableStage<K, VR>(graph, join, left.keySerde(), null, null);
        return storeName == null || materialized == null ? result : result.materialize(storeName, materialized, true);
    }
}
