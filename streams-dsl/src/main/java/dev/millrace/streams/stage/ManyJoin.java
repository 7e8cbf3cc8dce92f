package dev.millrace.streams.stage;

import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.record.stored.InferredSerde;
import java.util.List;

/** Builds the join of many rows to many from the operators of relations. A row of each side has the bytes of its join value, key and value. */
final class ManyJoin {

    private static final int WIDTH = 3;
    private static final int[] JOIN_VALUE = {0};
    private static final int[] BOTH_KEYS = {1, WIDTH + 1};
    private static final JoinInput SIDE = new JoinInput(WIDTH, JOIN_VALUE, JOIN_VALUE, JoinInput.Alone.NONE, null);

    /** A table, and the value by which a row finds its partners. */
    record Input(TableStage<?, ?> table, KeyValueMapper<Object, Object, Object> on) {}

    private ManyJoin() {}

    static <K, V> KTable<K, V> add(
            Input left,
            Input right,
            ValueJoinerWithKey<Object, Object, Object, Object> joiner,
            Materialized<K, V> materialized) {
        TopologyGraph graph = left.table.graph();
        String name = graph.names.ofStore(materialized, "KTABLE-JOIN-MANY-");
        StoreSpec leftForm = form(name + "-left", left.table);
        StoreSpec rightForm = form(name + "-right", right.table);
        Relation pairs = Relation.of(
                name + "-join",
                new RelationStep.Join(
                        RelationStep.State.named(name + "-sides", null), SIDE, SIDE, true, null, false, null, null),
                List.of(rows(left, leftForm), rows(right, rightForm)));
        Relation records = Relation.exchange(name, List.of(pairs), BOTH_KEYS, null, false)
                .get(0)
                .then(
                        name + "-pairs",
                        RelationStep.Top.oneForEachKey(RelationStep.State.named(name + "-pairs", null), BOTH_KEYS))
                .then(name + "-changes", new RelationStep.Result(BOTH_KEYS, 2 * WIDTH, true))
                .then(name + "-joiner", new RelationStep.ToPairs(leftForm, rightForm, joiner));
        return TableStage.stored(
                graph,
                records.node(),
                name,
                name,
                Options.withSerdes(materialized, InferredSerde.placeholder(), InferredSerde.placeholder()));
    }

    private static StoreSpec form(String name, TableStage<?, ?> table) {
        return StoreSpec.of(name, Materialized.with(TableKeys.storedSerde(table), table.valueSerde()), null);
    }

    /** The side keeps the bytes that it has sent, since a changed class would have others for the same row. */
    private static Relation rows(Input input, StoreSpec form) {
        Relation rows = new Relation(input.table.graph(), input.table.node())
                .then(form.name() + "-rows", new RelationStep.FromTable(form, input.on))
                .then(form.name(), new RelationStep.Upsert(RelationStep.State.named(form.name(), null)));
        return Relation.exchange(form.name(), List.of(rows), JOIN_VALUE, null, false)
                .get(0);
    }
}
