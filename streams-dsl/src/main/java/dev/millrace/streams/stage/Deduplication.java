package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.record.stored.InferredSerde;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Builds the operators that drop duplicates. */
final class Deduplication<K, V> {

    private static final Duration WITHIN_MAX = Duration.ofMillis(Long.MAX_VALUE / 4);

    private final StreamStage<K, V> stream;
    private final TopologyGraph graph;
    private final String name;
    private final long withinMs;
    private final @Nullable Serde<K> keys;
    private final @Nullable Serde<V> values;

    Deduplication(StreamStage<K, V> stream, Duration within, Grouped<K, V> grouped) {
        if (within.isNegative()) {
            throw new IllegalArgumentException("deduplicate was given the time " + within + ": choose 0 or more.");
        }
        this.stream = stream;
        this.graph = stream.graph;
        this.name = graph.names.or(grouped.name(), "KSTREAM-DEDUPLICATE-");
        this.withinMs = (within.compareTo(WITHIN_MAX) < 0 ? within : WITHIN_MAX).toMillis();
        this.keys = Options.or(grouped.keySerde(), stream.keySerde);
        this.values = Options.or(grouped.valueSerde(), stream.valueSerde);
    }

    KStream<K, V> byKey() {
        PlanNode input = stream.keyChanged
                ? graph.repartitionForJoin(stream.node, new Repartition(name, keys, values, null))
                : stream.node;
        return new StreamStage<>(graph, deduplicate(input, keys), keys, values, false);
    }

    /** The id becomes the key, and the whole record the value, until the duplicates are dropped. */
    KStream<K, V> byId(KeyValueMapper<?, ?, ?> id) {
        var packing = new StreamStep.Packing(name + TopologyGraph.REPARTITION_SUFFIX, keys, values);
        Serde<?> ids = InferredSerde.placeholder();
        PlanNode packed = graph.add(name + "-pack", new StreamStep.Pack(Erased.mapper(id), packing), stream.node);
        PlanNode input = graph.through(packed, new Step.Sink(packing.topic(), ids, Serdes.ByteArray()));
        PlanNode unpacked = graph.add(name + "-unpack", new StreamStep.Unpack(packing), deduplicate(input, ids));
        return new StreamStage<>(graph, unpacked, keys, values, true);
    }

    private PlanNode deduplicate(PlanNode input, @Nullable Serde<?> keySerde) {
        return graph.add(
                name, new StreamStep.Deduplicate(withinMs, StoreSpec.ofDeadlines(name, keySerde, "seen")), input);
    }
}
