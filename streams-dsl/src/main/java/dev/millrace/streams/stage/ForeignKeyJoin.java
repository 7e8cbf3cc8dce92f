package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.TableJoined;
import dev.millrace.streams.kstream.ValueJoiner;
import dev.millrace.streams.plan.ForeignKey;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.TableStep;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Builds the join of two tables by a foreign key. Its messages and subscriptions differ from those of Kafka Streams, and so do the names of their topics.
 *
 * @param extractor returns the key of the right row
 * @param keepsLeft whether a left row without a partner has a result too
 */
record ForeignKeyJoin<K>(
        TableStage<K, ?> left,
        TableStage<?, ?> right,
        KeyValueMapper<Object, Object, Object> extractor,
        boolean keepsLeft) {

    /** The numbers that Kafka Streams uses between the first one and that of the store. */
    private static final int OTHER_NAMES = 12;

    static <K, V> ForeignKeyJoin<K> of(
            TableStage<K, V> left,
            TableStage<?, ?> right,
            BiFunction<? super K, ? super V, ?> foreignKey,
            boolean keepsLeft) {
        KeyValueMapper<K, V, Object> extractor = foreignKey::apply;
        return new ForeignKeyJoin<>(left, right, Erased.mapper(extractor), keepsLeft);
    }

    <VR> KTable<K, VR> add(
            ValueJoiner<?, ?, ? extends VR> joiner,
            @Nullable TableJoined<K, ?> joined,
            Materialized<K, VR> materialized) {
        TopologyGraph graph = left.graph();
        String numbered = graph.names.next("KTABLE-FK-JOIN-");
        String name = joined != null ? joined.name() : numbered;
        graph.names.skip(OTHER_NAMES);
        String storeName = graph.names.ofStore(materialized, "KTABLE-FK-JOIN-OUTPUT-");

        // A window may close while its messages are on their way, so its rows are copied to a store that keeps them.
        TableStage<K, ?> rows = TableKeys.areWindowed(left.node())
                ? left.materialize(name + "-left", Materialized.with(null, null), false)
                : left;
        TableStage<?, ?> partners = partitionedByKey(right);
        var join = new ForeignKey(
                extractor,
                keepsLeft,
                name + "-requests" + TopologyGraph.REPARTITION_SUFFIX,
                name + "-responses" + TopologyGraph.REPARTITION_SUFFIX,
                rows.keySerde(),
                TableKeys.partitioningSerde(partners.node()),
                partners.valueSerde());

        StoreSpec subscriptions = StoreSpec.of(name + "-subscriptions", Materialized.with(null, null), null)
                .withLayout("subscriptions");
        PlanNode subscribe =
                graph.add(name + "-subscribe", new ForeignKeyStep.Subscribe(join, subscriptions), rows.node());
        PlanNode requests = graph.through(subscribe, Step.Sink.ofMessages(join.requestTopic()));
        PlanNode respond = graph.add(
                name + "-respond",
                new ForeignKeyStep.Respond(join, subscriptions, rows.node().equals(partners.node())),
                requests,
                partners.node());
        PlanNode deferred = graph.add(name + "-deferred", new Step.SideStream(Side.DEFERRED), respond);
        graph.add(name + "-deferred-sink", Step.Sink.ofMessages(join.requestTopic()), deferred);
        PlanNode responses = graph.through(respond, Step.Sink.ofMessages(join.responseTopic()));

        Materialized<K, VR> kept = Options.withSerdes(materialized, rows.keySerde(), null);
        var table = new TableStep.ToTable(StoreSpec.of(storeName, kept, null), kept.storeName() != null);
        var step = new ForeignKeyStep.Result(join, rows.node(), Erased.joiner(joiner), table);
        PlanNode result = graph.add(name + "-result", step, responses, subscribe);
        return new TableStage<>(graph, result, left.keySerde(), kept.valueSerde(), kept.storeName());
    }

    private static <KO> TableStage<KO, ?> partitionedByKey(TableStage<KO, ?> table) {
        return table.partitionedByKey(TableKeys.storedSerde(table), false);
    }
}
