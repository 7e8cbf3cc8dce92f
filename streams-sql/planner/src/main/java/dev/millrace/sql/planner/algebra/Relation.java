package dev.millrace.sql.planner.algebra;

import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.references;

import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Rank;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A relational operator. A reference in it names a variable, not a position. A variable that no input has belongs to an
 * outer query. Nothing drops columns here: the plan gets only those that are used.
 */
public sealed interface Relation {

    List<Relation> inputs();

    Relation mapInputs(UnaryOperator<Relation> change);

    List<Reference> outputs();

    /** Returns the expressions that this operator itself computes. */
    List<? extends Expression> expressions();

    /** Returns the variables of outer queries that this operator or one below it uses. */
    default Set<Reference> free() {
        Set<Reference> free = references(expressions());
        inputs().forEach(input -> input.outputs().forEach(free::remove));
        inputs().forEach(input -> free.addAll(input.free()));
        return free;
    }

    default boolean contains(Predicate<Relation> wanted) {
        return wanted.test(this) || inputs().stream().anyMatch(input -> input.contains(wanted));
    }

    default Relation filter(List<Expression> conditions) {
        return conditions.isEmpty() ? this : new Filtered(this, Expressions.conjuncts(conditions));
    }

    default Relation extend(Map<Reference, Expression> values) {
        return values.isEmpty() ? this : new Extended(this, values);
    }

    default Joined join(Join.Kind kind, Relation right, List<Expression> conditions) {
        return new Joined(kind, this, right, Expressions.conjuncts(conditions), false);
    }

    /** Works on each row of its input, or on each group of them. */
    sealed interface Unary extends Relation {
        Relation input();

        /** Returns this operator on another input, where it keeps apart the rows that differ in some more variables. */
        Relation on(Relation other, List<Reference> apart);

        default Collection<Reference> added() {
            return List.of();
        }

        /** Returns null if each row stands alone. */
        default @Nullable List<Reference> groups() {
            return null;
        }

        @Override
        default List<Relation> inputs() {
            return List.of(input());
        }

        @Override
        default Relation mapInputs(UnaryOperator<Relation> change) {
            return on(change.apply(input()), List.of());
        }

        @Override
        default List<Reference> outputs() {
            return concat(input().outputs(), added());
        }
    }

    /** A table, constant rows or a planned view. */
    record Source(Node node, List<Reference> outputs) implements Relation {
        public static final Relation ONE_ROW = new Source(new Node.Values(List.of(), List.of(List.of())), List.of());

        /** Returns the table's key; empty if none is known. */
        public List<Reference> key() {
            List<String> key = node instanceof Node.Scan scan ? scan.table().key() : List.of();
            List<String> names = node.columns().stream().map(Column::name).toList();
            return names.containsAll(key) ? Expressions.map(key, name -> outputs.get(names.indexOf(name))) : List.of();
        }

        @Override
        public List<Relation> inputs() {
            return List.of();
        }

        @Override
        public Relation mapInputs(UnaryOperator<Relation> change) {
            return this;
        }

        @Override
        public List<Expression> expressions() {
            return List.of();
        }
    }

    record Filtered(Relation input, List<Expression> expressions) implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Filtered(other, expressions);
        }
    }

    record Extended(Relation input, Map<Reference, Expression> values) implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Extended(other, values);
        }

        @Override
        public Set<Reference> added() {
            return values.keySet();
        }

        @Override
        public List<Expression> expressions() {
            return List.copyOf(values.values());
        }
    }

    /** @param expressions only the array */
    record Unnested(Relation input, List<Expression> expressions, boolean outer, List<Reference> added)
            implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Unnested(other, expressions, outer, added);
        }
    }

    /** @param groups of a session, whose gap is the size; null for other windows */
    record Windowed(
            Relation input,
            Reference time,
            @Nullable List<Reference> groups,
            long sizeMs,
            long slideMs,
            long offsetMs,
            List<Reference> added)
            implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Windowed(
                    other, time, groups == null ? null : concat(groups, apart), sizeMs, slideMs, offsetMs, added);
        }

        @Override
        public List<Reference> expressions() {
            return concat(List.of(time), groups == null ? List.of() : groups);
        }
    }

    record Grouped(Relation input, List<Reference> groups, Map<Reference, Measure> measures) implements Unary {
        /** Groups as SQL does. A group whose equal values may differ, as 'a' and 'A' may, shows the least of them by code points. */
        public static Grouped byEquality(
                Relation input, List<Reference> columns, Map<Reference, Measure> measures, Variables variables) {
            List<Reference> groups = new ArrayList<>();
            Map<Reference, Expression> keys = new LinkedHashMap<>();
            Map<Reference, Measure> all = new LinkedHashMap<>(measures);
            for (Reference column : columns) {
                Expression key = ComparisonKeys.forEquality(column);
                groups.add(key.equals(column) ? column : variables.like(key));
                if (!key.equals(column)) {
                    keys.put(groups.getLast(), key);
                    all.put(column, new Measure(Aggregate.Kind.MIN, column));
                }
            }
            return new Grouped(input.extend(keys), groups, all);
        }

        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Grouped(other, concat(groups, apart), measures);
        }

        @Override
        public List<Reference> outputs() {
            return concat(groups, measures.keySet());
        }

        @Override
        public List<Expression> expressions() {
            return concat(groups, Measure.inputsOf(measures.values()));
        }
    }

    record Order(Expression value, boolean descending, boolean nullsFirst) {
        /** Returns this order as the engine needs it. */
        public Order byKey() {
            return new Order(ComparisonKeys.forOrder(value), descending, nullsFirst);
        }
    }

    /** Numbers all rows. A filter above it may limit the number, which saves much work. */
    record Ranked(Relation input, List<Reference> groups, List<Order> order, Rank.Kind kind, Reference number)
            implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Ranked(other, concat(groups, apart), order, kind, number);
        }

        @Override
        public List<Reference> added() {
            return List.of(number);
        }

        @Override
        public List<Expression> expressions() {
            return concat(groups, Expressions.map(order, Order::value));
        }
    }

    /** Adds the results of functions with OVER that share their groups and their order. */
    record Framed(Relation input, List<Reference> groups, List<Order> order, Map<Reference, FramedCall> calls)
            implements Unary {
        @Override
        public Relation on(Relation other, List<Reference> apart) {
            return new Framed(other, concat(groups, apart), order, calls);
        }

        @Override
        public Set<Reference> added() {
            return calls.keySet();
        }

        @Override
        public List<Expression> expressions() {
            return concat(
                    concat(groups, Expressions.map(order, Order::value)),
                    calls.values().stream().flatMap(FramedCall::inputs).toList());
        }
    }

    /** @param kind never RIGHT */
    record Joined(Join.Kind kind, Relation left, Relation right, List<Expression> expressions, boolean lookup)
            implements Relation {
        public boolean isPlainInner() {
            return kind == Join.Kind.INNER && !lookup;
        }

        public Joined on(Relation otherLeft, Relation otherRight, List<Expression> conditions) {
            return new Joined(kind, otherLeft, otherRight, conditions, lookup);
        }

        @Override
        public List<Relation> inputs() {
            return List.of(left, right);
        }

        @Override
        public Relation mapInputs(UnaryOperator<Relation> change) {
            return on(change.apply(left), change.apply(right), expressions);
        }

        @Override
        public List<Reference> outputs() {
            return kind == Join.Kind.SEMI || kind == Join.Kind.ANTI
                    ? left.outputs()
                    : concat(left.outputs(), right.outputs());
        }
    }

    /** {@code UNION ALL} of some columns of each input. With one input, it gives other variables to its columns. */
    record United(List<Relation> inputs, List<List<Reference>> columns, List<Reference> outputs) implements Relation {
        @Override
        public Relation mapInputs(UnaryOperator<Relation> change) {
            return new United(Expressions.map(inputs, change), columns, outputs);
        }

        @Override
        public List<Expression> expressions() {
            return List.of();
        }
    }
}
