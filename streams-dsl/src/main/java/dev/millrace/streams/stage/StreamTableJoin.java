package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.Joined;
import dev.millrace.streams.kstream.JoinedStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Builds the join of a stream with a table, and is the stream of its results. */
final class StreamTableJoin<K, V, VR> extends StreamStage<K, VR> implements JoinedStream<K, V, VR> {

    private final @Nullable Serde<V> inputSerde;

    private StreamTableJoin(
            TopologyGraph graph,
            PlanNode node,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> inputSerde,
            boolean keyChanged) {
        super(graph, node, keySerde, null, keyChanged);
        this.inputSerde = inputSerde;
    }

    static <K, V, VR> StreamTableJoin<K, V, VR> add(
            StreamStage<K, V> stream,
            TableStage<K, ?> other,
            ValueJoinerWithKey<?, ?, ?, ? extends VR> joiner,
            Joined<K, V> joined,
            boolean left) {
        TopologyGraph graph = stream.graph;
        Serde<K> keys = Options.or(joined.keySerde(), stream.keySerde);
        Serde<V> values = Options.or(joined.valueSerde(), stream.valueSerde);
        boolean windowsApart = stream.hasWindowsApart();
        TableStage<K, ?> table = other.partitionedByKey(
                stream.keyChanged ? Options.or(joined.keySerde(), TableKeys.storedSerde(other)) : keys, windowsApart);
        PlanNode input = stream.node;
        Serde<?> tableKeys = TableKeys.partitioningSerde(table.node());
        if (stream.keyChanged
                || windowsApart != TableKeys.areWindowed(table.node())
                || TableKeys.differ(TableKeys.partitioningSerde(input), tableKeys)) {
            // The bytes of a key decide its partition, so they have to be the table's.
            Serde<?> partitioning = Options.or(joined.keySerde(), tableKeys);
            keys = Options.or(joined.keySerde(), Options.or(table.keySerde(), keys));
            String prefix = joined.name() != null ? joined.name() : input.name();
            input = graph.repartitionForJoin(input, new Repartition(prefix, partitioning, values, null));
        }
        if (left) {
            graph.keepNullKeysAbove(input);
        }
        String name = graph.names.or(joined.name(), left ? "KSTREAM-LEFTJOIN-" : "KSTREAM-JOIN-");
        PlanNode join = graph.add(name, new JoinStep.WithTable(table.node(), Erased.joiner(joiner), left), input);
        return new StreamTableJoin<>(graph, join, keys, values, false);
    }

    /** Adds a join with a global table. The stream stays on its partitions. */
    static <K, V, VR> StreamTableJoin<K, V, VR> addGlobal(
            StreamStage<K, V> stream,
            GlobalKTable<?, ?> table,
            KeyValueMapper<?, ?, ?> keySelector,
            ValueJoinerWithKey<?, ?, ?, ? extends VR> joiner,
            @Nullable Named named,
            boolean left) {
        TopologyGraph graph = stream.graph;
        if (left) {
            graph.keepNullKeysAbove(stream.node);
        }
        var step = new JoinStep.WithGlobalTable(
                GlobalTableStage.nodeOf(table, graph), Erased.mapper(keySelector), Erased.joiner(joiner), left);
        // Kafka Streams gives an inner join this name too.
        PlanNode join = graph.add(graph.names.or(named, "KSTREAM-LEFTJOIN-"), step, stream.node);
        return new StreamTableJoin<>(graph, join, stream.keySerde, stream.valueSerde, stream.keyChanged);
    }

    @Override
    public JoinedStream<K, V, VR> onUnmatched(Consumer<KStream<K, V>> unmatched) {
        unmatched.accept(graph.sideStream(node, Side.UNMATCHED, keySerde, inputSerde, keyChanged));
        return this;
    }
}
