package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.stored.KeyTypes;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** A global table while the program builds its topology. */
record GlobalTableStage<K, V>(
        TopologyGraph graph, PlanNode node, @Nullable String queryableStoreName) implements GlobalKTable<K, V> {

    /** A global table ignores event time, so no timestamp is invalid. */
    private static final TimestampExtractor ANY_TIME = (record, partitionTimeMs) -> Math.max(0, record.timestamp());

    static <K, V> GlobalTableStage<K, V> add(
            TopologyGraph graph, String topic, Consumed<K, V> consumed, Materialized<K, V> materialized) {
        String storeName = graph.names.ofStore(materialized, topic + "-");
        String sourceName = consumed.name() != null ? consumed.name() + "-source" : graph.names.next("KSTREAM-SOURCE-");
        String name = graph.names.or(consumed.name(), "KTABLE-SOURCE-");
        Serde<K> keys = Options.or(consumed.keySerde(), materialized.keySerde());
        Serde<V> values = Options.or(consumed.valueSerde(), materialized.valueSerde());
        PlanNode source = graph.add(sourceName, new Step.Source(List.of(topic), keys, values, ANY_TIME));
        var store = new StoreSpec(storeName, keys, values, null, false, Map.of(), false);
        return new GlobalTableStage<>(
                graph, graph.add(name, new Step.GlobalTable(topic, store, null), source), materialized.storeName());
    }

    /**
     * Adds a table that is read as classes.
     *
     * @param keyClass that of the topic's keys; null if the keys are taken from the values
     */
    static <S, K, V> GlobalTableStage<K, V> addTyped(
            TopologyGraph graph,
            String topic,
            Consumed<S, V> consumed,
            StreamStep.SelectKey keys,
            @Nullable Class<?> keyClass,
            @Nullable String storeName) {
        String name = topic + "-global";
        if (graph.hasOperator(name)) {
            throw new TopologyException(
                    "Topic '" + topic + "' is read as two global tables: use the first one twice, or copy the topic.");
        }
        PlanNode source = graph.add(
                name + "-source",
                new Step.Source(List.of(topic), consumed.keySerde(), consumed.valueSerde(), ANY_TIME));
        PlanNode keyed = graph.add(name + "-key", keys, source);
        var store = new StoreSpec(
                storeName != null ? storeName : name,
                InferredSerde.placeholder(),
                consumed.valueSerde(),
                null,
                false,
                Map.of(),
                false,
                keyClass == null ? "keys-of-values" : keyClass.getName() + "-" + KeyTypes.fingerprint(keyClass));
        var table = new Step.GlobalTable(
                topic, store, keyClass == null ? value -> keys.mapper().apply("", value) : null);
        return new GlobalTableStage<>(graph, graph.add(name, table, keyed), storeName);
    }

    /** Returns the node of a table that the program passes to an operator of the graph. */
    static PlanNode nodeOf(GlobalKTable<?, ?> table, TopologyGraph graph) {
        if (table instanceof GlobalTableStage<?, ?> stage && stage.graph == graph) {
            return stage.node;
        }
        throw new TopologyException("A global table can be joined only within its own StreamsBuilder.");
    }
}
