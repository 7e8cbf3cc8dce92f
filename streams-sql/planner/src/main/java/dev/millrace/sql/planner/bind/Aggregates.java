package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Variables;
import dev.millrace.sql.planner.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Groups a block, and collects the measures of its aggregates. */
final class Aggregates {
    private final Block block;
    private final Map<Measure, Reference> results = new LinkedHashMap<>();

    Aggregates(Block block) {
        this.block = block;
    }

    static boolean isAggregate(Term term) {
        return term.is("FILTER") || term.is("grouping") || AggregateCalls.NAMES.contains(term.function());
    }

    /** Returns the aggregates in some terms, and the columns outside of those. */
    static List<Term> leavesOf(List<Term> terms) {
        return terms.stream()
                .flatMap(term ->
                        term
                                .find(part -> isAggregate(part)
                                        || part.is("OVER")
                                        || part.operands().isEmpty())
                                .stream())
                .flatMap(term -> term.is("OVER") ? leavesOf(inputsOf(term)).stream() : Stream.of(term))
                .toList();
    }

    /** Returns the arguments, the filter and the window of a call with OVER. */
    private static List<Term> inputsOf(Term over) {
        Term function = over.operand(0);
        List<Term> arguments = function.is("FILTER")
                ? concat(function.operand(0).operands(), List.of(function.operand(1)))
                : function.operands();
        return concat(arguments, List.of(over.operand(1)));
    }

    /** Binds aggregates of whole partitions. Each row of the block is joined with those of its partition. */
    static void over(Block block, List<Term> calls, Function<Term, List<Term>> partitionOf) {
        Map<List<Expression>, Aggregates> partitions = new LinkedHashMap<>();
        List<Order> ties = ListAggregates.tiesOf(block, map(calls, over -> over.operand(0)));
        for (Term over : calls) {
            Aggregates partition = partitions.computeIfAbsent(
                    map(partitionOf.apply(over), term -> block.key(term, "PARTITION BY")),
                    same -> new Aggregates(block));
            block.bound.put(over, Block.at(over.line(), () -> partition.bind(over.operand(0), ties)));
        }
        Relation rows = block.relation;
        partitions.forEach((keys, partition) -> partition.join(rows, keys));
    }

    private void join(Relation rows, List<Expression> keys) {
        Variables variables = block.queries.variables;
        List<Reference> groups = map(keys, variables::like);
        Map<Reference, Expression> values = zip(groups, keys);
        block.relation = block.relation.join(
                Join.Kind.INNER,
                new Grouped(variables.share(rows).extend(values), groups, measures()),
                map(values.entrySet(), group -> call("is not distinct from", group.getValue(), group.getKey())));
    }

    /** @param leaves of the terms that are computed for each group */
    void group(GroupingSets sets, List<Term> leaves) {
        List<Expression> values = sets.common();
        List<Order> ties = ListAggregates.tiesOf(block, leaves);
        for (Term term : only(leaves, Aggregates::isAggregate)) {
            block.bound.put(
                    term, Block.at(term.line(), () -> term.is("grouping") ? sets.grouping(term) : bind(term, ties)));
        }
        // The key of a table determines its other columns.
        List<Field> determined = only(
                block.scope.fields(),
                field -> !field.key().isEmpty()
                        && values.containsAll(field.key())
                        && leaves.stream().anyMatch(leaf -> names(leaf, field)));
        List<Expression> keys = new ArrayList<>();
        Map<Reference, Expression> restored = new LinkedHashMap<>();
        for (Expression value : map(determined, Field::value)) {
            boolean isKey = Expressions.isKey(value.type());
            if (value instanceof Reference column
                    && column.type().members().isEmpty()
                    && !values.contains(column)
                    && !(isKey && ComparisonKeys.forEquality(column).equals(column))) {
                Reference text = measure(new Measure(Aggregate.Kind.MIN, Casts.of(column, "text")));
                restored.put(column, Functions.cast(text, column.type()));
            } else if (isKey) {
                keys.add(value);
            }
        }
        sets.group(keys, measures());
        block.restore(restored);
    }

    private Map<Reference, Measure> measures() {
        return zip(List.copyOf(results.values()), List.copyOf(results.keySet()));
    }

    private boolean names(Term leaf, Field field) {
        return leaf instanceof Term.Name name
                ? name.last().equalsIgnoreCase(field.name()) || isRowOf(name, field)
                : leaf instanceof Term.Value value && value.expression().equals(field.value());
    }

    /** Returns whether a name is the whole row of a field's table: {@code t.*}, or {@code t} if no column has that name. */
    private boolean isRowOf(Term.Name name, Field field) {
        String table = String.join(".", only(name.parts(), part -> !part.equals("*")));
        return !table.isEmpty()
                && block.scope.columnsOf(table).contains(field)
                && block.scope.fields().stream()
                        .noneMatch(column -> column.name().equalsIgnoreCase(name.last()));
    }

    private Expression bind(Term term, List<Order> ties) {
        return AggregateCalls.bind(block, term, ties, this::measure);
    }

    private Reference measure(Measure measure) {
        Set<Reference> used = references(Measure.inputsOf(List.of(measure)));
        if (!used.isEmpty() && Collections.disjoint(used, block.relation.outputs())) {
            throw new SqlException(
                    "the aggregate uses only columns of an outer query: compute it there, in a subquery of FROM");
        }
        return results.computeIfAbsent(
                measure,
                same -> block.queries.variables.create(measure.kind().name().toLowerCase(Locale.ROOT), measure.type()));
    }
}
