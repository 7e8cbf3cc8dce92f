package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.plan.relation.JoinInput.Alone;
import dev.millrace.streams.stage.Relation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Translates joins. */
final class JoinTranslator {

    private JoinTranslator() {}

    static Placed translate(Join join, Translation translation) {
        JoinInput left = input(join, 0, translation.times);
        JoinInput right = input(join, 1, translation.times);
        Predicate<@Nullable Object[]> condition =
                join.condition() == null ? null : RowTranslator.condition(join.condition(), translation);
        Placed leftRows = place(join, 0, translation);
        if (join.lookup()) {
            Placed index = translation
                    .exchange(translation.rowsOf(join.right()), join.keysOf(1), true)
                    .then("present rows", new RelationStep.Index(translation.state("lookup"), right.keys(), true));
            return leftRows.then(
                    NodeText.name(join), new RelationStep.Lookup(index.rows().node(), left, right.width(), condition));
        }
        boolean pairs = join.kind() != Join.Kind.SEMI && join.kind() != Join.Kind.ANTI;
        boolean tentative = join.condition() != null
                && RowTranslator.canFail(List.of(join.condition()))
                && !translation.times.expires(join)
                && join.inputs().stream().anyMatch(translation.changes::retracts);
        RelationStep.Source leftSource = source(join, 0, translation);
        RelationStep.Source rightSource = source(join, 1, translation);
        RelationStep.State state = leftSource != null && rightSource != null
                ? translation.failures("join", leftRows.rows())
                : translation.state("join", join);
        // These joins take back a result when its row gets a partner.
        boolean isOuter =
                join.kind() == Join.Kind.LEFT || join.kind() == Join.Kind.RIGHT || join.kind() == Join.Kind.ANTI;
        boolean holdsLoad = translation.mayHoldLoad(join)
                && isOuter
                && join.condition() == null
                && !join.keys().isEmpty();
        Relation joined = Relation.of(
                NodeText.name(join),
                new RelationStep.Join(
                        state.holdingLoad(holdsLoad),
                        left,
                        right,
                        pairs,
                        condition,
                        tentative,
                        leftSource,
                        rightSource),
                List.of(leftRows.rows(), place(join, 1, translation).rows()));
        return new Placed(joined, right.alone() == Alone.NONE ? leftRows.by() : null);
    }

    static Placed translate(Index index, Translation translation) {
        Placed rows = translation.rowsOf(index.input());
        return index.stored()
                ? translation
                        .placeBy(rows, index.keys())
                        .then(
                                NodeText.name(index),
                                new RelationStep.Index(
                                        translation.state("index"), Translation.array(index.keys()), false))
                : rows;
    }

    /** The rows of an index are in their task already, and no topic may come between it and the join. */
    private static Placed place(Join join, int input, Translation translation) {
        Node side = join.inputs().get(input);
        Placed rows = translation.rowsOf(side);
        return Index.below(side) == null ? translation.placeBy(rows, join.keysOf(input)) : rows.by(join.keysOf(input));
    }

    private static RelationStep.@Nullable Source source(Join join, int input, Translation translation) {
        Node index = indexOf(join, input, translation.times, translation.inLoops);
        return index == null
                ? null
                : new RelationStep.Source(
                        translation.rowsOf(index).rows().node(),
                        RowTranslator.between(index, join.inputs().get(input), translation));
    }

    /** Returns the node in whose store the join finds the rows of one side; null if the join stores them. */
    static @Nullable Node indexOf(Join join, int input, EventTimes times, Set<Node> inLoops) {
        Node side = join.inputs().get(input);
        if (join.lookup() || times.of(join) != null || !(side instanceof Aggregate aggregate)) {
            return Index.below(side);
        }
        // Jobs with a grace period and those of earlier releases have no index nodes. These rules decide on their
        // stores, and must not change.
        boolean readsGroups = !aggregate.groups().isEmpty()
                && join.keysOf(input)
                        .equals(IntStream.range(0, aggregate.groups().size())
                                .boxed()
                                .toList())
                && times.deadline(aggregate.input(), aggregate.groups()) == null
                && (join.condition() == null || !join.preserves(input))
                && !inLoops.contains(join)
                && !join.inputs().get(1 - input).contains(aggregate::equals);
        return readsGroups ? aggregate : null;
    }

    private static JoinInput input(Join join, int input, EventTimes times) {
        EventTimes.JoinTimes intervals = join.lookup() ? null : times.of(join);
        int[] required = join.keys().stream()
                .filter(key -> !key.nullsMatch())
                .mapToInt(input == 0 ? Join.Key::left : Join.Key::right)
                .toArray();
        Alone preserved = join.kind() == Join.Kind.SEMI ? Alone.MATCHED : Alone.UNMATCHED;
        return new JoinInput(
                join.inputs().get(input).columns().size(),
                Translation.array(join.keysOf(input)),
                required,
                join.preserves(input) ? preserved : Alone.NONE,
                intervals == null ? null : input == 0 ? intervals.left() : intervals.right());
    }
}
