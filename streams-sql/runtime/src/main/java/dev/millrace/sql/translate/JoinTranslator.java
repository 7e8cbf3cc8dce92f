package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.JoinInput;
import dev.millrace.streams.plan.relation.JoinInput.Alone;
import dev.millrace.streams.stage.Relation;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Translates joins. */
final class JoinTranslator {

    private JoinTranslator() {}

    static Placed translate(Join join, Translation translation) {
        JoinInput left = input(join, true, translation.times);
        JoinInput right = input(join, false, translation.times);
        Predicate<@Nullable Object[]> condition =
                join.condition() == null ? null : RowTranslator.condition(join.condition(), translation);
        Placed leftRows = translation.placeBy(
                translation.rowsOf(join.left()),
                join.keys().stream().map(Join.Key::left).toList());
        Placed rightRows = translation.rowsOf(join.right());
        List<Integer> rightKeys = join.keys().stream().map(Join.Key::right).toList();
        if (join.lookup()) {
            Placed index = translation
                    .exchange(rightRows, rightKeys, true)
                    .then("present rows", new RelationStep.Index(translation.state("lookup"), right.keys()));
            return leftRows.then(
                    NodeText.name(join), new RelationStep.Lookup(index.rows().node(), left, right.width(), condition));
        }
        boolean pairs = join.kind() != Join.Kind.SEMI && join.kind() != Join.Kind.ANTI;
        boolean tentative = join.condition() != null
                && RowTranslator.canFail(List.of(join.condition()))
                && !translation.times.expires(join)
                && join.inputs().stream().anyMatch(translation.changes::retracts);
        var step = new RelationStep.Join(translation.state("join", join), left, right, pairs, condition, tentative);
        Relation joined = Relation.of(
                NodeText.name(join),
                step,
                List.of(
                        leftRows.rows(),
                        translation.placeBy(rightRows, rightKeys).rows()));
        return new Placed(joined, right.alone() == Alone.NONE ? leftRows.by() : null);
    }

    /** Returns whether a side is an aggregate by the keys, whose state the join can read instead of keeping a copy. */
    static boolean readsGroups(Join join, boolean isLeft, EventTimes times) {
        if (join.lookup() || times.of(join) != null || !(side(join, isLeft) instanceof Aggregate aggregate)) {
            return false;
        }
        int[] keys = join.keys().stream().mapToInt(column(isLeft)).toArray();
        boolean countsPartners = join.condition() != null && alone(join, isLeft) != Alone.NONE;
        return keys.length > 0
                && Arrays.equals(
                        keys, IntStream.range(0, aggregate.groups().size()).toArray())
                && times.deadline(aggregate.input(), aggregate.groups()) == null
                && !countsPartners
                && !Recursion.encloses(join)
                && !dependsOn(side(join, !isLeft), aggregate);
    }

    /** Such a side would look a group up while its change is half sent. */
    private static boolean dependsOn(Node node, Aggregate aggregate) {
        return node.equals(aggregate) || node.inputs().stream().anyMatch(input -> dependsOn(input, aggregate));
    }

    private static Node side(Join join, boolean isLeft) {
        return isLeft ? join.left() : join.right();
    }

    private static ToIntFunction<Join.Key> column(boolean isLeft) {
        return isLeft ? Join.Key::left : Join.Key::right;
    }

    private static Alone alone(Join join, boolean isLeft) {
        return switch (join.kind()) {
            case INNER -> Alone.NONE;
            case FULL -> Alone.UNMATCHED;
            case LEFT, ANTI -> isLeft ? Alone.UNMATCHED : Alone.NONE;
            case RIGHT -> isLeft ? Alone.NONE : Alone.UNMATCHED;
            case SEMI -> isLeft ? Alone.MATCHED : Alone.NONE;
        };
    }

    private static JoinInput input(Join join, boolean isLeft, EventTimes times) {
        EventTimes.JoinTimes intervals = join.lookup() ? null : times.of(join);
        ToIntFunction<Join.Key> column = column(isLeft);
        int[] required = join.keys().stream()
                .filter(key -> !key.nullsMatch())
                .mapToInt(column)
                .toArray();
        return new JoinInput(
                side(join, isLeft).columns().size(),
                join.keys().stream().mapToInt(column).toArray(),
                required,
                alone(join, isLeft),
                intervals == null ? null : isLeft ? intervals.left() : intervals.right(),
                readsGroups(join, isLeft, times));
    }
}
