package dev.millrace.sql.translate;

import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.plan.relation.RowRanking;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Translates aggregates and rankings. */
final class GroupTranslator {

    private static final int ORDER_BYTES = 32;
    private static final Set<ValueType> EXACT_NUMBERS =
            Set.of(ValueType.INT8, ValueType.INT16, ValueType.INT32, ValueType.INT64, ValueType.DECIMAL);

    private GroupTranslator() {}

    static Placed translate(Aggregate aggregate, Translation translation) {
        Node input = aggregate.input();
        List<Integer> groups = aggregate.groups();
        List<AggregateCall> calls = aggregate.calls().stream()
                .map(call -> new AggregateCall(
                        AggregateCall.Kind.valueOf(call.kind().name()),
                        call.argument(),
                        call.distinct(),
                        call.filter(),
                        call.result().type().kind(),
                        call.kind() == Aggregate.Kind.SUM
                                && call.result().type().scale() == SqlType.ANY_SCALE,
                        call.orderedSet() == null
                                ? null
                                : new AggregateCall.OrderedSet(
                                        call.orderedSet().fraction(),
                                        call.orderedSet().descending())))
                .toList();
        boolean retracts = translation.changes.retracts(input);
        RelationStep.Deadline deadline = translation.times.deadline(input, groups);
        Placed rows = translation.rowsOf(input);
        // A row is late by its own time, and a group shows the form of its first row. A partial result has neither.
        boolean inTwoSteps = translation.moves(rows, groups)
                && deadline == null
                && calls.stream().allMatch(call -> call.isMergeable(retracts))
                && (!retracts
                        || groups.stream()
                                .allMatch(at -> input.columns().get(at).type().hasOneForm()));
        boolean takesBatches = !retracts
                && deadline == null
                && groups.stream().allMatch(at -> input.columns().get(at).type().hasOneForm())
                && calls.stream().allMatch(call -> takesBatches(call, input));
        var partial = new RelationStep.PartialAggregate(Translation.array(groups), calls, retracts, takesBatches);
        List<Integer> keys = inTwoSteps ? partial.resultGroups() : groups;
        var step = new RelationStep.Aggregate(
                translation
                        .state("groups", aggregate)
                        .holdingLoad(translation.mayHoldLoad(aggregate) && !groups.isEmpty()),
                Translation.array(keys),
                calls,
                retracts,
                inTwoSteps,
                takesBatches && !inTwoSteps,
                inTwoSteps || translation.plan.revision() == 0,
                deadline);
        return translation
                .placeBy(
                        inTwoSteps
                                ? rows.then("partial " + NodeText.name(aggregate), partial)
                                        .by(null)
                                : rows,
                        keys)
                .then(NodeText.name(aggregate), step)
                .by(IntStream.range(0, groups.size()).boxed().toList());
    }

    private static boolean takesBatches(AggregateCall call, Node input) {
        if (call.argument() == null || call.kind() == AggregateCall.Kind.COUNT) {
            return call.isMergeable(false);
        }
        SqlType type = input.columns().get(call.argument()).type();
        return call.isMergeable(false)
                && EXACT_NUMBERS.contains(type.kind())
                && (!call.isExtreme() || type.hasOneForm());
    }

    static Placed translate(Rank rank, Translation translation) {
        Node input = rank.input();
        var ranking = new RowRanking(
                row -> sortKey(row, rank.order()),
                RowRanking.Kind.valueOf(rank.kind().name()),
                rank.first(),
                rank.last(),
                rank.column() != null);
        var step = new RelationStep.Top(
                translation.state("top", rank),
                Translation.array(rank.groups()),
                ranking,
                translation.changes.retracts(input),
                translation.times.deadline(input, rank.groups()));
        return translation.placeBy(translation.rowsOf(input), rank.groups()).then(NodeText.name(rank), step);
    }

    static byte[] sortKey(@Nullable Object[] row, List<Rank.Order> order) {
        var out = new BinaryOutput(ORDER_BYTES);
        for (Rank.Order part : order) {
            SortKeys.write(row[part.column()], part.descending(), part.nullsFirst(), out);
        }
        return out.toBytes();
    }
}
