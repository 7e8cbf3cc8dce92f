package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.expression.Evaluators.isPoint;
import static dev.millrace.sql.planner.algebra.Expressions.arguments;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.isCall;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.within;
import static dev.millrace.sql.planner.algebra.Expressions.without;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Equality;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.FramedCall;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Filtered;
import dev.millrace.sql.planner.algebra.Relation.Framed;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import dev.millrace.sql.planner.algebra.Relation.United;
import dev.millrace.sql.planner.algebra.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Spares an as-of join its pairs. Such a join has a bound like {@code rate.since <= order.placed}, and a ranking or a maximum above it wants only
 * the latest rate. So orders and rates are sorted together, where a running maximum of {@code since} gives each order the time of its rate. The
 * join then has that time as a key in place of the bound. The ranking stays, and decides among rates of the same time.
 */
record AsOfJoins(Variables variables) {

    /**
     * The inequality of an as-of join.
     *
     * @param version the value of the side that is looked up, such as a rate's time
     * @param limit the value of the other side
     * @param isUpper whether versions must be below the limit, so that the greatest is wanted
     */
    private record Bound(Expression condition, Expression version, Expression limit, boolean isUpper) {}

    Relation apply(Relation original) {
        Relation relation = original.mapInputs(this::apply);
        if (relation instanceof Filtered(Ranked ranked, var conditions)
                && !ranked.order().isEmpty()) {
            RankRange range = RankRange.of(ranked, conditions);
            Order first = ranked.order().getFirst();
            return range == null || range.last() > 1
                    ? relation
                    : new Filtered(narrow(ranked, ranked.groups(), first.value(), first.descending()), conditions);
        } else if (relation instanceof Grouped grouped
                && Set.copyOf(grouped.measures().values()).size() == 1) {
            Measure measure = grouped.measures().values().iterator().next();
            boolean isMax = measure.kind() == Aggregate.Kind.MAX;
            if ((isMax || measure.kind() == Aggregate.Kind.MIN) && measure.filter() == null) {
                return narrow(grouped, grouped.groups(), measure.filteredArgument(), isMax);
            }
        }
        return relation;
    }

    /** Returns an operator that picks the greatest or the least value of each group, on a join without the pairs that it could never pick. */
    private Relation narrow(Relation.Unary picking, List<Reference> groups, Expression value, boolean picksGreatest) {
        if (!(picking.input() instanceof Joined written) || written.contains(AsOfJoins::dependsOnTime)) {
            return picking;
        }
        Joined join = withKeysComputed(
                written.isPlainInner() && within(value, written.left().outputs())
                        ? written.on(written.right(), written.left(), written.expressions())
                        : written);
        List<Reference> left = join.left().outputs();
        List<Reference> right = join.right().outputs();
        List<Equality> keys = Equality.among(join.expressions(), left, right);
        List<Expression> others =
                only(without(join.expressions(), map(keys, Equality::condition)), other -> !within(other, left));
        Bound bound = others.size() == 1 ? boundOf(others.getFirst(), value) : null;
        if (bound == null
                || bound.isUpper != picksGreatest
                || (join.kind() != Join.Kind.INNER && join.kind() != Join.Kind.LEFT)
                || !left.containsAll(groups)
                || !within(bound.version, right)
                || !within(bound.limit, left)
                || !concat(map(keys, Equality::condition), others).stream().allMatch(AsOfJoins::suitsAllRows)) {
            return picking;
        }
        Reference nearest = variables.like(bound.version);
        List<Expression> conditions =
                concat(without(join.expressions(), others), List.of(call("=", nearest, bound.version)));
        return picking.on(join.on(withNearest(join, keys, bound, nearest), join.right(), conditions), List.of());
    }

    /**
     * Computes keys that can fail, such as {@code trim(currency)::int}, before the join. That is allowed if all keys can fail and the bound is the only other
     * condition, since an ordinary join then computes them for all rows too.
     */
    private Joined withKeysComputed(Joined join) {
        List<Equality> keys = Equality.among(
                join.expressions(), join.left().outputs(), join.right().outputs());
        List<Expression> others = without(join.expressions(), map(keys, Equality::condition));
        if (others.size() != 1
                || !keys.stream()
                        .allMatch(key -> Evaluators.mayFail(key.condition()) && !Now.isReadBy(key.condition()))) {
            return join;
        }
        List<Reference> left = map(keys, key -> variables.like(key.left()));
        List<Reference> right = map(keys, key -> variables.like(key.right()));
        List<Expression> conditions = new ArrayList<>(others);
        for (int at = 0; at < keys.size(); at++) {
            conditions.add(call(keys.get(at).nullsMatch() ? "is not distinct from" : "=", left.get(at), right.get(at)));
        }
        return join.on(
                join.left().extend(zip(left, map(keys, Equality::left))),
                join.right().extend(zip(right, map(keys, Equality::right))),
                conditions);
    }

    private static boolean dependsOnTime(Relation relation) {
        return switch (relation) {
            case Joined join ->
                join.lookup()
                        || TimeBound.intervalOf(
                                        join.expressions(),
                                        join.left().outputs(),
                                        join.right().outputs())
                                != null;
            case Relation.Source source -> source.node().dependsOnEventTime();
            default -> relation instanceof Relation.Windowed;
        };
    }

    /** Returns null unless a condition limits the value. Text is left out, since a collation may decide its order. */
    private static @Nullable Bound boundOf(Expression condition, Expression value) {
        if (!isCall(condition, "<", "<=", ">", ">=") || value.type().kind() == ValueType.STRING) {
            return null;
        }
        List<Expression> sides = arguments(condition);
        for (int at = 0; at < 2; at++) {
            Expression side = sides.get(at);
            if (side.equals(value)
                    || (isCall(side, "cast")
                            && isPoint(side)
                            && isPoint(value)
                            && arguments(side).contains(value))) {
                return new Bound(condition, side, sides.get(1 - at), isCall(condition, "<", "<=") == (at == 0));
            }
        }
        return null;
    }

    /** The sides of the conditions are computed also for rows without a partner. */
    private static boolean suitsAllRows(Expression value) {
        return !Now.isReadBy(value) && Evaluators.isHarmless(value);
    }

    /** Returns the left side of a join, with the nearest version within the bound of each row. */
    private Relation withNearest(Joined join, List<Equality> keys, Bound bound, Reference nearest) {
        List<Expression> keysOfLeft = concat(map(keys, Equality::left), List.of(bound.limit));
        List<Expression> keysOfRight = concat(map(keys, Equality::right), List.of(bound.version));
        for (int at = 0; at < keysOfLeft.size(); at++) {
            SqlType type = Functions.commonType(List.of(keysOfLeft.get(at), keysOfRight.get(at)));
            keysOfLeft.set(at, Functions.cast(keysOfLeft.get(at), type));
            keysOfRight.set(at, Functions.cast(keysOfRight.get(at), type));
        }
        List<Reference> sortKeys = map(keysOfLeft, variables::like);
        Reference version = variables.like(bound.version);
        Reference isVersion = variables.create("is_version", Expressions.BOOLEAN);

        List<Reference> own = join.left().outputs();
        List<Reference> outputs = concat(concat(own, sortKeys), List.of(version, isVersion));
        List<Expression> ofLeft = concat(concat(own, keysOfLeft), List.of(nullOf(version), Expressions.FALSE));
        List<Expression> ofRight =
                concat(concat(map(own, AsOfJoins::nullOf), keysOfRight), List.of(bound.version, Expressions.TRUE));
        List<List<Reference>> columns = List.of(map(outputs, variables::like), map(outputs, variables::like));
        Relation both = new United(
                List.of(
                        join.left().extend(zip(columns.getFirst(), ofLeft)),
                        variables.share(join.right()).extend(zip(columns.getLast(), ofRight))),
                columns,
                outputs);

        // A row without a limit comes before all versions. So does a row before the versions of its own time, unless
        // the bound includes them.
        List<Order> order = List.of(
                new Order(sortKeys.getLast(), !bound.isUpper, true),
                new Order(isVersion, isCall(bound.condition, "<=", ">="), true));
        var extreme = new FramedCall(
                bound.isUpper ? Over.Kind.MAX : Over.Kind.MIN, version, 0, Frame.ofRows(null, 0L), null, null);
        return new Framed(both, sortKeys.subList(0, keys.size()), order, Map.of(nearest, extreme))
                .filter(List.of(call("not", isVersion)));
    }

    private static Expression nullOf(Expression value) {
        return new Literal(null, value.type());
    }
}
