package dev.millrace.streams.stage;

import static java.util.Objects.requireNonNullElse;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.StreamJoined;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.kstream.WindowJoinedStream;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.JoinType;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.StoreSpec;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Builds the windowed join of two streams, and is the stream of its results. */
final class StreamStreamJoin<K, V, VO, VR> extends StreamStage<K, VR> implements WindowJoinedStream<K, V, VO, VR> {

    private final JoinType type;
    private final @Nullable Serde<V> leftSerde;
    private final @Nullable Serde<VO> rightSerde;

    private StreamStreamJoin(TopologyGraph graph, PlanNode node, JoinType type, StreamJoined<K, V, VO> options) {
        super(graph, node, options.keySerde(), null, false);
        this.type = type;
        this.leftSerde = options.valueSerde();
        this.rightSerde = options.otherValueSerde();
    }

    static <K, V, VO, VR> StreamStreamJoin<K, V, VO, VR> add(
            StreamStage<K, V> left,
            KStream<K, VO> other,
            ValueJoinerWithKey<?, ?, ?, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> given,
            JoinType type) {
        TopologyGraph graph = left.graph;
        if (!(other instanceof StreamStage<K, VO> right) || right.graph != graph) {
            throw new TopologyException("Streams can be joined only within one StreamsBuilder.");
        }
        var options = new StreamJoined<>(
                given.name(),
                given.storeName(),
                Options.or(given.keySerde(), Options.or(left.keySerde, right.keySerde)),
                Options.or(given.valueSerde(), left.valueSerde),
                Options.or(given.otherValueSerde(), right.valueSerde),
                given.logged(),
                given.topicConfig());
        List<PlanNode> inputs = copartition(left, right, given.keySerde(), options);
        if (type != JoinType.INNER) {
            inputs.forEach(graph::keepNullKeysAbove);
        }
        // Kafka Streams has five operators, and numbers the two that join even if they have names.
        graph.names.skip(given.name() == null ? 2 : 0);
        String numbered = graph.names.next("KSTREAM-WINDOWJOIN-");
        graph.names.skip(given.name() == null ? 2 : 1);
        String stores = requireNonNullElse(given.storeName(), numbered);
        var step = new JoinStep.WithStream(
                Erased.joiner(joiner),
                type,
                windows,
                storesOf(stores + "-left", options.valueSerde(), options),
                storesOf(stores + "-right", options.otherValueSerde(), options));
        PlanNode join = graph.add(requireNonNullElse(given.name(), numbered), step, inputs.get(0), inputs.get(1));
        return new StreamStreamJoin<>(graph, join, type, options);
    }

    /** Returns the two inputs with equal keys on one partition. The bytes of a key decide its partition, so a side that moves takes the other's serde. */
    private static List<PlanNode> copartition(
            StreamStage<?, ?> left, StreamStage<?, ?> right, @Nullable Serde<?> given, StreamJoined<?, ?, ?> options) {
        Serde<?> leftKeys = TableKeys.partitioningSerde(left.node);
        Serde<?> rightKeys = TableKeys.partitioningSerde(right.node);
        boolean differ = !left.keyChanged && !right.keyChanged && TableKeys.differ(leftKeys, rightKeys);
        boolean leftApart = left.hasWindowsApart();
        boolean rightApart = right.hasWindowsApart();
        boolean alike = leftApart == rightApart && !differ;
        boolean leftMoves = left.keyChanged || (leftApart ? !alike : differ && !rightApart);
        boolean rightMoves = right.keyChanged || (rightApart && !alike);
        Serde<?> staying = !leftMoves ? leftKeys : rightMoves ? options.keySerde() : rightKeys;
        Serde<?> keys = given != null ? given : staying;
        return List.of(
                leftMoves ? repartition(left, options.name(), "-left", keys, options.valueSerde()) : left.node,
                rightMoves
                        ? repartition(right, options.name(), "-right", keys, options.otherValueSerde())
                        : right.node);
    }

    private static PlanNode repartition(
            StreamStage<?, ?> stream,
            @Nullable String name,
            String suffix,
            @Nullable Serde<?> keys,
            @Nullable Serde<?> values) {
        String prefix = name != null ? name + suffix : stream.node.name();
        return stream.graph.repartitionForJoin(stream.node, new Repartition(prefix, keys, values, null));
    }

    private static JoinStep.SideStores storesOf(String name, @Nullable Serde<?> values, StreamJoined<?, ?, ?> options) {
        Serde<?> keys = options.keySerde();
        boolean logged = options.logged();
        return new JoinStep.SideStores(
                new StoreSpec(name, keys, values, null, logged, options.topicConfig(), false, "join-records"),
                new StoreSpec(
                        name + "-waiting", keys, null, null, logged, options.topicConfig(), true, "join-waiting"));
    }

    @Override
    public WindowJoinedStream<K, V, VO, VR> onLate(Consumer<KStream<K, V>> late) {
        late.accept(graph.sideStream(node, Side.LATE, keySerde, leftSerde, keyChanged));
        return this;
    }

    @Override
    public WindowJoinedStream<K, V, VO, VR> onOtherLate(Consumer<KStream<K, VO>> late) {
        late.accept(graph.sideStream(node, Side.OTHER_LATE, keySerde, rightSerde, keyChanged));
        return this;
    }

    @Override
    public WindowJoinedStream<K, V, VO, VR> onUnmatched(Consumer<KStream<K, V>> unmatched) {
        refuseIf(type != JoinType.INNER, "onUnmatched");
        unmatched.accept(graph.sideStream(node, Side.UNMATCHED, keySerde, leftSerde, keyChanged));
        return this;
    }

    @Override
    public WindowJoinedStream<K, V, VO, VR> onOtherUnmatched(Consumer<KStream<K, VO>> unmatched) {
        refuseIf(type == JoinType.OUTER, "onOtherUnmatched");
        unmatched.accept(graph.sideStream(node, Side.OTHER_UNMATCHED, keySerde, rightSerde, keyChanged));
        return this;
    }

    private void refuseIf(boolean hasResults, String method) {
        if (hasResults) {
            throw new TopologyException("Join '" + node.name() + "' has a result for each record that " + method
                    + " would receive: use an inner join, or test for null in the joiner.");
        }
    }
}
