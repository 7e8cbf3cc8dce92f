package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.KGroupedTable;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Reducer;
import dev.millrace.streams.plan.ChangeTopic;
import dev.millrace.streams.plan.CountSerde;
import dev.millrace.streams.plan.Folding;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.TableStep;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Builds the aggregates of a grouped table. With an explicit name, they share one repartition topic. */
final class GroupedTableStage<K, V> implements KGroupedTable<K, V> {

    private static final String AGGREGATE = "KTABLE-AGGREGATE-";

    private final TopologyGraph graph;
    private final PlanNode table;
    private final KeyValueMapper<Object, Object, KeyValue<?, ?>> selector;
    private final Grouped<K, V> grouped;
    private final String selectName;
    private @Nullable Regrouping regrouping;

    /** A repartition topic, and the node that reads it. */
    private record Regrouping(ChangeTopic topic, PlanNode source) {}

    GroupedTableStage(TableStage<?, ?> table, KeyValueMapper<?, ?, ?> selector, Grouped<K, V> grouped) {
        this.graph = table.graph();
        this.table = table.node();
        this.selector = Erased.mapper(selector);
        this.grouped = grouped;
        String numbered = graph.names.next("KTABLE-SELECT-");
        this.selectName = grouped.name() != null ? grouped.name() : numbered;
    }

    @Override
    public KTable<K, Long> count(@Nullable Named named, Materialized<K, Long> materialized) {
        Aggregator<K, V, Long> subtractor = (key, value, count) -> count - 1;
        Folding subtracting = Erased.aggregating(() -> 0L, subtractor);
        return add(AGGREGATE, named, materialized, CountSerde.INSTANCE, new Folding.Counting(), subtracting);
    }

    @Override
    public KTable<K, V> reduce(
            Reducer<V> adder, Reducer<V> subtractor, @Nullable Named named, Materialized<K, V> materialized) {
        return add(
                "KTABLE-REDUCE-",
                named,
                materialized,
                grouped.valueSerde(),
                Erased.reducing(adder),
                Erased.reducing(subtractor));
    }

    @Override
    public <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor,
            @Nullable Named named,
            Materialized<K, A> materialized) {
        Folding adding = Erased.aggregating(initializer, adder);
        return add(AGGREGATE, named, materialized, null, adding, Erased.aggregating(initializer, subtractor));
    }

    private <A> KTable<K, A> add(
            String prefix,
            @Nullable Named named,
            Materialized<K, A> materialized,
            @Nullable Serde<A> valueSerde,
            Folding adder,
            Folding subtractor) {
        Materialized<K, A> kept = Options.withSerdes(materialized, grouped.keySerde(), valueSerde);
        String storeName = graph.names.ofStore(kept, AGGREGATE);
        graph.names.skip(2); // Sink and source are named after their topic.
        String name = graph.names.numberedOr(named, prefix);
        if (regrouping == null || grouped.name() == null) {
            regrouping = regroup(grouped.name() != null ? grouped.name() : storeName);
        }
        var step = new TableStep.AggregateChanges(
                regrouping.topic(), adder, subtractor, StoreSpec.of(storeName, kept, null));
        return new TableStage<>(
                graph,
                graph.add(name, step, regrouping.source()),
                kept.keySerde(),
                kept.valueSerde(),
                kept.storeName());
    }

    private Regrouping regroup(String prefix) {
        var topic = new ChangeTopic(prefix + TopologyGraph.REPARTITION_SUFFIX, grouped.valueSerde());
        String name = regrouping == null ? selectName : topic.name() + "-select";
        PlanNode selected = graph.add(name, new TableStep.GroupBy(selector, topic), table);
        var sink = new Step.Sink(topic.name(), grouped.keySerde(), Serdes.ByteArray());
        return new Regrouping(topic, graph.through(selected, sink));
    }
}
