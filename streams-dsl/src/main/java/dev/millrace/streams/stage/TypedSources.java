package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.topic.TypedSerde;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the streams and tables that read a topic as classes. Their writer may have partitioned by other bytes than the
 * inferred serde has for the same key, so each counts as a stream whose key has changed.
 */
public final class TypedSources {

    private TypedSources() {}

    public static <K, V> KStream<K, V> stream(
            TopologyGraph graph, List<String> topics, Class<K> keyClass, Class<V> valueClass, Consumed<K, V> consumed) {
        PlanNode source = graph.typedSource(topics, typed(keyClass, valueClass, consumed));
        return new StreamStage<>(graph, source, InferredSerde.placeholder(), InferredSerde.placeholder(), true);
    }

    /** Starts a table by the keys of a topic. */
    public static <K, V> KTable<K, V> table(
            TopologyGraph graph,
            String topic,
            Class<K> keyClass,
            Class<V> valueClass,
            Consumed<K, V> consumed,
            Materialized<K, V> materialized) {
        return table(graph, topic, typed(keyClass, valueClass, consumed), materialized, topicKeys(topic, valueClass));
    }

    /** Starts a table by a part of the values of a topic. */
    public static <K, V> KTable<K, V> table(
            TopologyGraph graph,
            String topic,
            Class<V> valueClass,
            Function<? super V, ? extends K> keyOfValue,
            Consumed<K, V> consumed,
            Materialized<K, V> materialized) {
        return table(
                graph,
                topic,
                withoutKeys(valueClass, consumed),
                materialized,
                valueKeys(topic, valueClass, keyOfValue));
    }

    /** Starts a global table by the keys of a topic. */
    public static <K, V> GlobalKTable<K, V> globalTable(
            TopologyGraph graph,
            String topic,
            Class<K> keyClass,
            Class<V> valueClass,
            Materialized<K, V> materialized) {
        Consumed<K, V> read =
                typed(keyClass, valueClass, Consumed.with(materialized.keySerde(), materialized.valueSerde()));
        return GlobalTableStage.addTyped(
                graph, topic, read, topicKeys(topic, valueClass), keyClass, materialized.storeName());
    }

    /** Starts a global table by a part of the values of a topic. */
    public static <K, V> GlobalKTable<K, V> globalTable(
            TopologyGraph graph,
            String topic,
            Class<V> valueClass,
            Function<? super V, ? extends K> keyOfValue,
            Materialized<K, V> materialized) {
        Consumed<String, V> read = withoutKeys(valueClass, Consumed.with(null, materialized.valueSerde()));
        return GlobalTableStage.addTyped(
                graph, topic, read, valueKeys(topic, valueClass, keyOfValue), null, materialized.storeName());
    }

    private static StreamStep.SelectKey topicKeys(String topic, Class<?> valueClass) {
        return new StreamStep.SelectKey((key, value) -> {
            if (key == null) {
                throw new IllegalArgumentException("Topic '" + topic
                        + "' has a record without a key: name the key's component, as in table(topic, "
                        + valueClass.getSimpleName() + ".class, " + valueClass.getSimpleName() + "::id)");
            }
            return key;
        });
    }

    private static <V> StreamStep.SelectKey valueKeys(
            String topic, Class<V> valueClass, Function<? super V, ?> keyOfValue) {
        KeyValueMapper<String, V, Object> mapper = (key, value) -> keyOfValue.apply(value);
        return new StreamStep.SelectKey(Erased.mapper(mapper), new DeletedKeys<>(topic, valueClass, keyOfValue));
    }

    private static <V> Consumed<String, V> withoutKeys(Class<V> valueClass, Consumed<?, V> consumed) {
        return typed(
                String.class,
                valueClass,
                new Consumed<>(null, consumed.valueSerde(), consumed.timestampExtractor(), consumed.name()));
    }

    /** Returns the options with the serdes that read two classes, where they name no other. */
    public static <K, V> Consumed<K, V> typed(Class<K> keyClass, Class<V> valueClass, Consumed<K, V> consumed) {
        return new Consumed<>(
                consumed.keySerde() != null ? consumed.keySerde() : new TypedSerde<>(keyClass),
                consumed.valueSerde() != null ? consumed.valueSerde() : new TypedSerde<>(valueClass),
                consumed.timestampExtractor(),
                consumed.name());
    }

    /** Refuses a second reading of a topic with other classes or another event time, since both share the first one's source. */
    static void requireSame(Step.Source first, Consumed<?, ?> second) {
        boolean typed = Stream.of(first.keySerde(), first.valueSerde(), second.keySerde(), second.valueSerde())
                .anyMatch(TypedSerde.class::isInstance);
        if (typed
                && !first.equals(new Step.Source(
                        first.topics(), second.keySerde(), second.valueSerde(), second.timestampExtractor()))) {
            throw new TopologyException(
                    "Topic " + first.topics() + " is read twice, with different classes or event times: "
                            + "read it once and use the stream twice; toTable() makes a table of it.");
        }
    }

    private static <S, K, V> KTable<K, V> table(
            TopologyGraph graph,
            String topic,
            Consumed<S, V> consumed,
            Materialized<K, V> materialized,
            StreamStep.SelectKey keys) {
        String name = consumed.name() != null ? consumed.name() : topic + "-table";
        if (consumed.name() == null && graph.hasOperator(name)) {
            throw new TopologyException("Topic '" + topic
                    + "' is read as two tables: use the first one twice, or name the second with Consumed.as().");
        }
        Materialized<K, V> kept =
                Options.withSerdes(materialized, InferredSerde.placeholder(), InferredSerde.placeholder());
        PlanNode source = graph.typedSource(List.of(topic), consumed.withName(name + "-source"));
        PlanNode keyed = graph.add(name + "-key", keys, source);
        PlanNode rows = graph.repartition(keyed, new Repartition(name, kept.keySerde(), kept.valueSerde(), null));
        graph.readFirst(rows);
        return TableStage.stored(graph, rows, name, kept.storeName() != null ? kept.storeName() : name, kept);
    }
}
