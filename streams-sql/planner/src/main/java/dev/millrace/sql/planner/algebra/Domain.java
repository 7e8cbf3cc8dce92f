package dev.millrace.sql.planner.algebra;

import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.requireKey;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Relation.Extended;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import dev.millrace.sql.planner.algebra.Relation.United;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The distinct values of the outer variables that a subquery uses. Joined in at the bottom of the subquery, they make
 * it independent of the outer query (Neumann and Kemper, "Unnesting Arbitrary Queries").
 */
record Domain(Relation values, List<Reference> outer, Variables variables) {

    static Domain of(Relation left, List<Reference> outer, Variables variables) {
        outer.forEach(variable -> requireKey(
                comparable(variable), "a subquery on the outer column '" + variables.nameOf(variable) + "'"));
        Relation origin = originOf(left, outer);
        if (origin.contains(part -> part instanceof Joined join && join.lookup())) {
            throw new SqlException("this subquery can't follow FOR SYSTEM_TIME: put that join into a view of its own");
        }
        boolean distinct = origin instanceof Grouped && origin.outputs().equals(outer);
        return new Domain(distinct ? origin : new Grouped(origin, outer, Map.of()), outer, variables);
    }

    /** Skips the operators that only add columns, such as earlier subqueries. */
    private static Relation originOf(Relation relation, List<Reference> outer) {
        List<Relation> candidates = List.of();
        if (relation instanceof Joined join && join.kind() == Join.Kind.LEFT) {
            candidates = List.of(join.left());
        } else if (relation instanceof Extended
                || relation instanceof Ranked
                || (relation instanceof Joined join
                        && join.isPlainInner()
                        && join.expressions().isEmpty())) {
            candidates = relation.inputs();
        }
        candidates = only(candidates, input -> input.outputs().containsAll(outer));
        return candidates.isEmpty() ? relation : originOf(candidates.get(0), outer);
    }

    /** Returns the rows of a relation for each of the values, with the outer variables as further columns. */
    Relation pushInto(Relation relation) {
        if (Collections.disjoint(relation.free(), outer)
                || (relation instanceof Grouped total && total.groups().isEmpty())) {
            return new Correlations(variables).lateral(variables.share(values), relation);
        } else if (relation instanceof Relation.Unary unary) {
            return unary.on(pushInto(unary.input()), outer);
        } else if (relation instanceof United union) {
            return new United(
                    map(union.inputs(), this::pushInto),
                    map(union.columns(), columns -> concat(columns, outer)),
                    concat(union.outputs(), outer));
        }
        Joined join = (Joined) relation;
        if (join.kind() == Join.Kind.FULL || join.lookup()) {
            throw new SqlException(
                    "a FULL or FOR SYSTEM_TIME join can't use columns of an outer query: compare them in WHERE");
        } else if (Collections.disjoint(join.right().free(), outer)) {
            return join.on(pushInto(join.left()), join.right(), join.expressions());
        }
        Correlations.Lifted right = detach(pushInto(join.right()));
        return join.on(pushInto(join.left()), right.relation(), concat(right.conditions(), join.expressions()));
    }

    /** Gives new variables to the outer columns of a relation, so that it can be joined on them. */
    Correlations.Lifted detach(Relation pushed) {
        Map<Reference, Reference> copies = zip(outer, map(outer, variables::like));
        List<Reference> columns = pushed.outputs();
        return new Correlations.Lifted(
                new United(
                        List.of(pushed), List.of(columns), map(columns, column -> copies.getOrDefault(column, column))),
                map(
                        copies.entrySet(),
                        copy -> call("is not distinct from", comparable(copy.getKey()), comparable(copy.getValue()))));
    }

    /** Values with the same text give the same answer. */
    private static Expression comparable(Reference variable) {
        if (!Expressions.isKey(variable.type()) && variable.type().members().isEmpty()) {
            return Functions.cast(variable, SqlType.of(ValueType.STRING));
        }
        return ComparisonKeys.forEquality(variable).equals(variable)
                ? variable
                : Functions.cast(variable, variable.type().collated(null));
    }
}
