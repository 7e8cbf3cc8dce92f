package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.AsyncOptions;
import dev.millrace.streams.kstream.BranchedKStream;
import dev.millrace.streams.kstream.ForeachAction;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.Joined;
import dev.millrace.streams.kstream.JoinedStream;
import dev.millrace.streams.kstream.KGroupedStream;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.kstream.StoreDeclaration;
import dev.millrace.streams.kstream.StreamJoined;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.kstream.WindowJoinedStream;
import dev.millrace.streams.plan.JoinType;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.processor.FixedKeyProcessorSupplier;
import dev.millrace.streams.processor.ProcessorSupplier;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Builds the operators of a stream. */
class StreamStage<K, V> implements KStream<K, V> {

    private static final String TO_TABLE = "KSTREAM-TOTABLE-";

    final TopologyGraph graph;
    final PlanNode node;
    final @Nullable Serde<K> keySerde;
    final @Nullable Serde<V> valueSerde;

    /** Whether equal keys may be on different partitions. */
    final boolean keyChanged;

    StreamStage(
            TopologyGraph graph,
            PlanNode node,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            boolean keyChanged) {
        this.graph = graph;
        this.node = node;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.keyChanged = keyChanged;
    }

    @Override
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate, @Nullable Named named) {
        return sameTypes("KSTREAM-FILTER-", named, new StreamStep.Filter(Erased.predicate(predicate), true));
    }

    @Override
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, @Nullable Named named) {
        return sameTypes("KSTREAM-FILTER-", named, new StreamStep.Filter(Erased.predicate(predicate), false));
    }

    @Override
    public <KR> KStream<KR, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends KR> mapper, @Nullable Named named) {
        PlanNode added = add("KSTREAM-KEY-SELECT-", named, new StreamStep.SelectKey(Erased.mapper(mapper)));
        return new StreamStage<>(graph, added, null, valueSerde, true);
    }

    @Override
    public <KR, VR> KStream<KR, VR> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper,
            @Nullable Named named) {
        return new StreamStage<>(
                graph, add("KSTREAM-MAP-", named, new StreamStep.Map(Erased.mapper(mapper))), null, null, true);
    }

    @Override
    public <VR> KStream<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, @Nullable Named named) {
        PlanNode added = add("KSTREAM-MAPVALUES-", named, new StreamStep.MapValues(Erased.valueMapper(mapper)));
        return new StreamStage<>(graph, added, keySerde, null, keyChanged);
    }

    @Override
    public <VR> KStream<K, VR> mapAsync(
            ValueMapperWithKey<? super K, ? super V, ? extends CompletionStage<? extends VR>> mapper,
            AsyncOptions options) {
        String name = graph.names.or(options.name(), "KSTREAM-MAPASYNC-");
        PlanNode added = graph.add(name, new StreamStep.MapAsync(Erased.valueMapper(mapper), options), node);
        return new StreamStage<>(graph, added, keySerde, null, keyChanged);
    }

    @Override
    public <KR, VR> KStream<KR, VR> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VR>>>
                    mapper,
            @Nullable Named named) {
        return new StreamStage<>(
                graph, add("KSTREAM-FLATMAP-", named, new StreamStep.FlatMap(Erased.mapper(mapper))), null, null, true);
    }

    @Override
    public <VR> KStream<K, VR> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VR>> mapper, @Nullable Named named) {
        PlanNode added = add("KSTREAM-FLATMAPVALUES-", named, new StreamStep.FlatMapValues(Erased.valueMapper(mapper)));
        return new StreamStage<>(graph, added, keySerde, null, keyChanged);
    }

    @Override
    public KStream<K, V> merge(KStream<K, V> other, @Nullable Named named) {
        if (!(other instanceof StreamStage<K, V> that) || that.graph != graph) {
            throw new TopologyException("Streams can be merged only within one StreamsBuilder.");
        }
        String name = graph.names.or(named, "KSTREAM-MERGE-");
        PlanNode merged = graph.add(name, new StreamStep.PassThrough(), node, that.node);
        boolean partitionedAlike = hasWindowsApart() == that.hasWindowsApart()
                && !TableKeys.differ(TableKeys.partitioningSerde(node), TableKeys.partitioningSerde(that.node));
        return new StreamStage<>(graph, merged, null, null, keyChanged || that.keyChanged || !partitionedAlike);
    }

    @Override
    public BranchedKStream<K, V> split(@Nullable Named named) {
        return new SplitStage<>(this, named);
    }

    @Override
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action, @Nullable Named named) {
        return sameTypes("KSTREAM-PEEK-", named, new StreamStep.Peek(Erased.action(action)));
    }

    @Override
    public void foreach(ForeachAction<? super K, ? super V> action, @Nullable Named named) {
        add("KSTREAM-FOREACH-", named, new StreamStep.Foreach(Erased.action(action)));
    }

    @Override
    public void to(String topic, Produced<K, V> produced) {
        String name = graph.names.or(produced.name(), "KSTREAM-SINK-");
        Serde<?> keys = Options.or(produced.keySerde(), keySerde);
        Serde<?> values = Options.or(produced.valueSerde(), valueSerde);
        graph.add(name, new Step.Sink(topic, keys, values), node);
    }

    @Override
    public void copyTo(String topic) {
        if (!node.lineage().stream().allMatch(this::keepsInput)) {
            throw new TopologyException("The records for '" + topic + "' are not those of an input topic any more: "
                    + "call copyTo after filter, split, merge and peek only, or write them with to.");
        }
        add(
                "KSTREAM-SINK-",
                null,
                new Step.Sink(topic, Serdes.ByteArray(), Serdes.ByteArray(), Step.Sink.Content.INPUT));
    }

    private boolean keepsInput(PlanNode upstream) {
        Step step = upstream.step();
        return step instanceof Step.Source
                ? graph.beforeRepartition(upstream) == null
                : step instanceof StreamStep.Filter
                        || step instanceof StreamStep.Split
                        || step instanceof StreamStep.PassThrough
                        || step instanceof StreamStep.Peek;
    }

    @Override
    public KStream<K, V> repartition(Repartitioned<K, V> repartitioned) {
        String prefix = graph.names.or(repartitioned.name(), "KSTREAM-REPARTITION-");
        Serde<K> keys = Options.or(repartitioned.keySerde(), keySerde);
        Serde<V> values = Options.or(repartitioned.valueSerde(), valueSerde);
        PlanNode source = graph.repartition(node, new Repartition(prefix, keys, values, repartitioned.partitions()));
        graph.markExplicit(source);
        return new StreamStage<>(graph, source, keys, values, false);
    }

    @Override
    public <KR> KGroupedStream<KR, V> groupBy(
            KeyValueMapper<? super K, ? super V, KR> keySelector, Grouped<KR, V> grouped) {
        String name = graph.names.or(grouped.name(), "KSTREAM-KEY-SELECT-");
        PlanNode selected = graph.add(name, new StreamStep.SelectKey(Erased.mapper(keySelector)), node);
        Serde<V> values = Options.or(grouped.valueSerde(), valueSerde);
        return new GroupedStage<>(graph, selected, new Grouped<>(grouped.name(), grouped.keySerde(), values), true);
    }

    @Override
    public KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped) {
        Serde<K> keys = Options.or(grouped.keySerde(), keySerde);
        Serde<V> values = Options.or(grouped.valueSerde(), valueSerde);
        return new GroupedStage<>(graph, node, new Grouped<>(grouped.name(), keys, values), keyChanged);
    }

    @Override
    public KTable<K, V> toTable(@Nullable Named named, Materialized<K, V> materialized) {
        String name = graph.names.or(named, TO_TABLE);
        String storeName = graph.names.ofStore(materialized, TO_TABLE);
        Materialized<K, V> kept = Options.withSerdes(materialized, keySerde, valueSerde);
        PlanNode parent = keyChanged
                ? graph.repartition(node, new Repartition(name, kept.keySerde(), kept.valueSerde(), null))
                : node;
        return TableStage.stored(graph, parent, name, storeName, kept);
    }

    @Override
    public <VT, VR> JoinedStream<K, V, VR> join(
            KTable<K, VT> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            Joined<K, V> joined) {
        return StreamTableJoin.add(this, TableStage.of(table, graph), joiner, joined, false);
    }

    @Override
    public <VT, VR> KStream<K, VR> leftJoin(
            KTable<K, VT> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            Joined<K, V> joined) {
        return StreamTableJoin.add(this, TableStage.of(table, graph), joiner, joined, true);
    }

    @Override
    public <VO, VR> WindowJoinedStream<K, V, VO, VR> join(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return StreamStreamJoin.add(this, other, joiner, windows, options, JoinType.INNER);
    }

    @Override
    public <VO, VR> WindowJoinedStream<K, V, VO, VR> leftJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return StreamStreamJoin.add(this, other, joiner, windows, options, JoinType.LEFT);
    }

    @Override
    public <VO, VR> WindowJoinedStream<K, V, VO, VR> outerJoin(
            KStream<K, VO> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VO, ? extends VR> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VO> options) {
        return StreamStreamJoin.add(this, other, joiner, windows, options, JoinType.OUTER);
    }

    @Override
    public KStream<K, V> deduplicate(Duration within, Grouped<K, V> grouped) {
        return new Deduplication<>(this, within, grouped).byKey();
    }

    @Override
    public KStream<K, V> deduplicate(
            KeyValueMapper<? super K, ? super V, ?> id, Duration within, Grouped<K, V> grouped) {
        return new Deduplication<>(this, within, grouped).byId(id);
    }

    @Override
    public <KR, VR> KStream<KR, VR> process(
            ProcessorSupplier<? super K, ? super V, KR, VR> supplier,
            @Nullable Named named,
            StoreDeclaration... stores) {
        return Processors.process(this, supplier, named, stores);
    }

    @Override
    public <VR> KStream<K, VR> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, VR> supplier,
            @Nullable Named named,
            StoreDeclaration... stores) {
        return Processors.processValues(this, supplier, named, stores);
    }

    @Override
    public <KT, VT, VR> JoinedStream<K, V, VR> join(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named) {
        return StreamTableJoin.addGlobal(this, table, keySelector, joiner, named, false);
    }

    @Override
    public <KT, VT, VR> KStream<K, VR> leftJoin(
            GlobalKTable<KT, VT> table,
            KeyValueMapper<? super K, ? super V, ? extends KT> keySelector,
            ValueJoinerWithKey<? super K, ? super V, ? super VT, ? extends VR> joiner,
            @Nullable Named named) {
        return StreamTableJoin.addGlobal(this, table, keySelector, joiner, named, true);
    }

    /** Returns whether the records are in the partitions of their keys without their windows, as those of a windowed aggregate are. */
    boolean hasWindowsApart() {
        return !keyChanged && TableKeys.areWindowed(node);
    }

    private PlanNode add(String prefix, @Nullable Named named, Step step) {
        return graph.add(graph.names.or(named, prefix), step, node);
    }

    private KStream<K, V> sameTypes(String prefix, @Nullable Named named, Step step) {
        return new StreamStage<>(graph, add(prefix, named, step), keySerde, valueSerde, keyChanged);
    }
}
