package dev.millrace.streams.stage;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RankStep;
import dev.millrace.streams.plan.Ranking;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.record.stored.InferredSerde;
import java.util.Comparator;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Builds the ranking of a table. */
final class TopN {

    /** The best rows of a group are in memory. */
    private static final int SIZE_MAX = 100_000;

    private TopN() {}

    /**
     * Adds the operators, and returns the table of ranks.
     *
     * @param grouping null to rank the whole table
     */
    static <R, G, K, V> KTable<R, Ranked<K, V>> add(
            TableStage<K, V> table,
            int size,
            @Nullable KeyValueMapper<? super K, ? super V, G> grouping,
            Comparator<? super V> order,
            Grouped<G, V> grouped) {
        if (size < 1 || size > SIZE_MAX) {
            throw new TopologyException("The size of a topN is " + size + ": set it to 1 to " + SIZE_MAX + ".");
        }
        TopologyGraph graph = table.graph();
        String name = graph.names.or(grouped.name(), "KTABLE-TOPN-");
        Serde<V> values = Options.or(grouped.valueSerde(), table.valueSerde());
        var ranking = new Ranking(
                size,
                grouping == null ? null : Erased.mapper(grouping),
                Erased.comparator(requireNonNull(order, "The comparator of a topN is null.")),
                store(name + "-rows", TableKeys.storedSerde(table), values, "ranked-rows"),
                store(name, Options.or(grouped.keySerde(), InferredSerde.placeholder()), values, "ranks"));

        PlanNode sender = graph.add(name + "-send", new RankStep.Send(ranking), table.node());
        Integer partitions = grouping == null ? 1 : null;
        PlanNode source =
                graph.repartition(sender, new Repartition(name, Serdes.Bytes(), Serdes.ByteArray(), partitions));
        PlanNode ranks = graph.add(name, new RankStep.Select(ranking), source);
        return new TableStage<>(graph, ranks, InferredSerde.placeholder(), InferredSerde.placeholder(), grouped.name());
    }

    private static StoreSpec store(String name, @Nullable Serde<?> keys, @Nullable Serde<?> values, String layout) {
        return StoreSpec.of(name, Materialized.with(keys, values), null).withLayout(layout);
    }
}
