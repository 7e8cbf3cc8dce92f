package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.and;
import static dev.millrace.sql.planner.algebra.Expressions.arguments;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.or;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Correlations;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlOrderBy;

/** Turns the subqueries of a block's expressions into joins. */
record Subqueries(Block block) {

    /** Returns the block's relation, filtered by a condition with subqueries. */
    Relation filtered(Term condition) {
        boolean negated = condition.is("not");
        Term test = negated ? condition.operand(0) : condition;
        Join.Kind kind = negated ? Join.Kind.ANTI : Join.Kind.SEMI;
        if (test.is("EXISTS")) {
            return correlations()
                    .join(kind, block.relation, block.subquery(test.operand(0)).relation());
        }
        Expression passes;
        if (test.is("ANY") && test.operand(2).text().equals("=")) {
            Comparison comparison = compare(test);
            block.relation = correlations().join(kind, block.relation, comparison.matches());
            if (!negated) {
                return block.relation;
            }
            passes = call("not", meetsNull(comparison));
        } else {
            passes = block.condition(condition);
        }
        return block.relation.filter(List.of(passes));
    }

    Expression value(Term term) {
        if (term.is("EXISTS")) {
            return exists(block.subquery(term.operand(0)).relation());
        } else if (term.is("ARRAY_QUERY")) {
            return array(term.operand(0));
        } else if (!term.is("ANY")) {
            return single(withColumns(block.subquery(term), 1));
        }
        Comparison comparison = compare(term);
        Expression found = comparison.sign.equals("=") ? exists(comparison.matches()) : passesExtreme(comparison);
        return call("case", found, Expressions.TRUE, call("not", meetsNull(comparison)), Expressions.FALSE);
    }

    /** The values of an outer row, compared with those of each row of a subquery. */
    private record Comparison(List<Expression> outer, String sign, Rows rows) {
        Expression condition() {
            return and(IntStream.range(0, outer.size())
                    .mapToObj(at -> call(sign, outer.get(at), rows.values().get(at)))
                    .toList());
        }

        Relation matches() {
            return rows.relation().filter(List.of(condition()));
        }
    }

    private Comparison compare(Term any) {
        List<Expression> outer = map(any.operand(0).members(), term -> {
            // The value is used several times, so nested comparisons would multiply.
            Expression value = block.value(term);
            return term.hasSubquery() ? block.columns(List.of(value)).get(0) : value;
        });
        String sign = any.operand(2).text();
        if (outer.size() > 1 && !sign.equals("=")) {
            throw new SqlException("rows are compared with a subquery only by IN and NOT IN: use EXISTS");
        }
        return new Comparison(outer, sign, withColumns(block.subquery(any.operand(1)), outer.size()));
    }

    /** An inequality holds for some row if it holds for the least or the greatest value. */
    private Expression passesExtreme(Comparison comparison) {
        List<Expression> sides = arguments(comparison.condition());
        List<Measure> extremes = new ArrayList<>();
        if (comparison.sign.contains("<")) {
            extremes.add(new Measure(Aggregate.Kind.MAX, sides.get(1)));
        }
        if (comparison.sign.contains(">")) {
            extremes.add(new Measure(Aggregate.Kind.MIN, sides.get(1)));
        }
        return or(map(
                total(comparison.rows.relation(), "extreme", extremes),
                extreme -> call(comparison.sign, sides.get(0), extreme)));
    }

    /** Returns whether the comparison with some row is null, without pairing all rows. */
    private Expression meetsNull(Comparison comparison) {
        Relation rows = block.queries.variables.share(comparison.rows.relation());
        Expression outerNull = or(map(comparison.outer, value -> call("is null", value)));
        Expression innerNull = or(map(comparison.rows.values(), value -> call("is null", value)));
        if (comparison.outer.size() > 1) {
            Expression unknown = call("is null", comparison.condition());
            return or(map(List.of(outerNull, innerNull), hasNull -> exists(rows.filter(List.of(hasNull, unknown)))));
        }
        Expression hasNull = total(rows, "has_null", List.of(new Measure(Aggregate.Kind.MAX, innerNull)))
                .get(0);
        return call("and", call("is not null", hasNull), call("or", hasNull, outerNull));
    }

    /** Unlike a count, this aggregate changes only with the first and the last row. */
    private Expression exists(Relation rows) {
        return call(
                "is not null",
                total(rows, "exists", List.of(new Measure(Aggregate.Kind.MAX, Expressions.TRUE)))
                        .get(0));
    }

    private Expression single(Rows rows) {
        Expression value = rows.values().get(0);
        if (rows.relation().equals(Source.ONE_ROW)
                || (rows.relation() instanceof Grouped total && total.groups().isEmpty())) {
            block.relation = correlations().lateral(block.relation, rows.relation());
            return value;
        }
        Expression ordered = Expressions.isKey(value.type()) ? value : Casts.of(value, "text");
        List<Reference> results = total(
                rows.relation(),
                rows.names().get(0),
                List.of(new Measure(Aggregate.Kind.COUNT, null), new Measure(Aggregate.Kind.MIN, ordered)));
        block.queries.variables.rename(results.get(0), "count");
        return Functions.cast(call("single_value", results.get(0), results.get(1)), value.type());
    }

    /** The order of this subquery counts, as does that of a query whose rows are shown. */
    private Expression array(Term query) {
        Queries queries = block.queries;
        var shown = queries.shown;
        queries.shown =
                query instanceof Term.Subquery subquery && subquery.query() instanceof SqlOrderBy tail ? tail : null;
        queries.shownOrder = List.of();
        try {
            return array(withColumns(block.subquery(query), 1), queries.shownOrder);
        } finally {
            queries.shown = shown;
            queries.shownOrder = List.of();
        }
    }

    private Expression array(Rows rows, List<Relation.Order> order) {
        var calls = new AggregateCalls(
                block,
                false,
                null,
                measure -> total(rows.relation(), "array", List.of(measure)).get(0));
        return call(
                "coalesce",
                new ListAggregates(calls, order).bind("array_agg", rows.values()),
                ListAggregates.text("{}"));
    }

    /** Adds aggregates over all rows of a subquery to each row of the block. */
    private List<Reference> total(Relation rows, String name, List<Measure> measures) {
        List<Reference> results = map(measures, measure -> block.queries.variables.create(name, measure.type()));
        block.relation = correlations().lateral(block.relation, new Grouped(rows, List.of(), zip(results, measures)));
        return results;
    }

    private static Rows withColumns(Rows rows, int expected) {
        if (rows.fields().size() != expected) {
            throw new SqlException("the subquery has " + rows.fields().size() + " columns: select " + expected);
        }
        return rows;
    }

    private Correlations correlations() {
        return new Correlations(block.queries.variables);
    }
}
