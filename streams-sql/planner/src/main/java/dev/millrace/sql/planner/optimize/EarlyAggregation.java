package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.references;
import static dev.millrace.sql.planner.algebra.Expressions.within;

import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Window;
import dev.millrace.sql.planner.algebra.Equality;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Extended;
import dev.millrace.sql.planner.algebra.Relation.Filtered;
import dev.millrace.sql.planner.algebra.Relation.Grouped;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.Source;
import dev.millrace.sql.planner.algebra.Relation.Windowed;
import dev.millrace.sql.planner.algebra.Variables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Aggregates one side of a join before the join, which then stores a row for each key instead of all rows. */
record EarlyAggregation(Variables variables) {

    Relation apply(Relation relation) {
        return (relation instanceof Grouped grouped ? split(grouped) : relation).mapInputs(this::apply);
    }

    private Relation split(Grouped grouped) {
        Map<Reference, Expression> computed =
                grouped.input() instanceof Extended extended ? extended.values() : Map.of();
        Relation input = grouped.input() instanceof Extended extended ? extended.input() : grouped.input();
        List<Expression> measured = Measure.inputsOf(grouped.measures().values());
        if (!(input instanceof Joined join)
                || !join.isPlainInner()
                || join.contains(EarlyAggregation::dependsOnTime)
                || grouped.measures().values().stream()
                        .anyMatch(
                                measure -> measure.distinct() || measure.kind().needsAllValues())
                || measured.stream().anyMatch(Evaluators::mayFail)) {
            return grouped;
        }
        List<Equality> keys = Equality.among(
                join.expressions(), join.left().outputs(), join.right().outputs());
        if (keys.isEmpty() || keys.size() < join.expressions().size()) {
            return grouped;
        }
        for (int at = 0; at < 2; at++) {
            List<Reference> own = join.inputs().get(at).outputs();
            Map<Reference, Expression> early = new LinkedHashMap<>(computed);
            early.values().removeIf(value -> !within(value, own) || Evaluators.mayFail(value));
            Map<Reference, Expression> late = new LinkedHashMap<>(computed);
            late.keySet().removeAll(early.keySet());
            Relation side = join.inputs().get(at).extend(early);
            List<Expression> above = concat(join.expressions(), late.values());
            List<Reference> groups = only(references(concat(above, grouped.groups())), side.outputs()::contains);
            if (side.outputs().containsAll(references(measured))
                    && groups.stream().allMatch(EarlyAggregation::hasOneForm)
                    && !isUnique(side, groups)) {
                boolean left = at == 0;
                return inTwoSteps(
                        grouped,
                        side,
                        groups,
                        part -> join.on(left ? part : join.left(), left ? join.right() : part, join.expressions())
                                .extend(late));
            }
        }
        return grouped;
    }

    private Relation inTwoSteps(Grouped grouped, Relation side, List<Reference> groups, UnaryOperator<Relation> join) {
        Map<Reference, Measure> parts = new LinkedHashMap<>();
        Map<Reference, Measure> totals = new LinkedHashMap<>();
        Map<Reference, Expression> results = new LinkedHashMap<>();
        grouped.measures().forEach((result, measure) -> {
            Reference part = variables.like(result);
            parts.put(part, measure);
            boolean count = measure.kind() == Aggregate.Kind.COUNT;
            Measure merge = new Measure(count ? Aggregate.Kind.SUM : measure.kind(), part);
            Reference total = variables.create(variables.nameOf(result), merge.type());
            totals.put(total, merge);
            Expression value = Functions.cast(total, result.type());
            results.put(result, count && grouped.groups().isEmpty() ? call("coalesce", value, bigint(0)) : value);
        });
        return new Grouped(join.apply(new Grouped(side, groups, parts)), grouped.groups(), totals).extend(results);
    }

    /** A group would merge 1.0 with 1.00, and 0 with -0, which later expressions can tell apart. */
    private static boolean hasOneForm(Reference variable) {
        return Expressions.isKey(variable.type()) && variable.type().hasOneForm();
    }

    private static boolean isUnique(Relation relation, List<Reference> columns) {
        if (relation instanceof Source source) {
            return !source.key().isEmpty() && columns.containsAll(source.key());
        } else if (relation instanceof Grouped grouped) {
            return columns.containsAll(grouped.groups());
        }
        return (relation instanceof Filtered || relation instanceof Extended)
                && isUnique(relation.inputs().get(0), columns);
    }

    private static boolean dependsOnTime(Relation relation) {
        if (relation instanceof Joined join) {
            return join.lookup()
                    || TimeBound.intervalOf(
                                    join.expressions(),
                                    join.left().outputs(),
                                    join.right().outputs())
                            != null;
        }
        return relation instanceof Windowed || (relation instanceof Source source && source.node().contains(EarlyAggregation::isTimed));
    }

    private static boolean isTimed(Node node) {
        return node instanceof Window
                || node instanceof Session
                || (node instanceof Join join && (join.lookup() || join.interval() != null));
    }
}
