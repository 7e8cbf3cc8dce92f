package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.arguments;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.isCall;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.replace;
import static dev.millrace.sql.planner.algebra.Expressions.within;
import static dev.millrace.sql.planner.algebra.Expressions.without;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Now;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Filtered;
import dev.millrace.sql.planner.algebra.Relation.Joined;
import dev.millrace.sql.planner.algebra.Relation.United;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Moves conditions towards the tables. A condition that can fail stays where it is written. */
final class FilterPushdown {

    private FilterPushdown() {}

    /** Returns the relation, filtered by conditions that can't fail. */
    static Relation push(Relation relation, List<Expression> conditions) {
        List<Expression> timed = only(conditions, Now::isReadBy);
        if (!timed.isEmpty() && relation.contains(FilterPushdown::wantsEvents)) {
            return push(relation, without(conditions, timed)).filter(timed);
        } else if (relation instanceof Filtered filtered) {
            List<Expression> all = concat(filtered.expressions(), conditions);
            if (filtered.input() instanceof Joined join && join.isPlainInner()) {
                return JoinOrder.of(join, all);
            }
            List<Expression> failing = only(all, Evaluators::mayFail);
            return push(filtered.input(), without(all, failing)).filter(failing);
        } else if (relation instanceof Relation.Unary unary) {
            List<Reference> groups = unary.groups();
            List<Reference> passing = groups == null ? unary.input().outputs() : groups;
            List<Expression> below = only(conditions, condition -> !passing.isEmpty() && within(condition, passing));
            return unary.mapInputs(input -> push(input, below)).filter(without(conditions, below));
        } else if (relation instanceof Joined join) {
            return join.isPlainInner() ? JoinOrder.of(join, conditions) : pushIntoJoin(join, conditions);
        } else if (relation instanceof United union) {
            List<Relation> inputs = new ArrayList<>();
            for (Relation input : union.inputs()) {
                Map<Reference, Reference> columns =
                        zip(union.outputs(), union.columns().get(inputs.size()));
                inputs.add(push(input, map(conditions, condition -> replace(condition, columns))));
            }
            return new United(inputs, union.columns(), union.outputs());
        }
        return relation.filter(conditions);
    }

    /** A condition on the time takes rows back, which a lookup or a window with a grace period can't follow. */
    private static boolean wantsEvents(Relation relation) {
        return relation instanceof Relation.Windowed || (relation instanceof Joined join && join.lookup());
    }

    private static Relation pushIntoJoin(Joined join, List<Expression> conditions) {
        if (join.kind() == Join.Kind.FULL) {
            return join.mapInputs(input -> push(input, List.of())).filter(conditions);
        }
        List<Reference> left = join.left().outputs();
        List<Reference> right = join.right().outputs();
        List<Expression> toLeft = only(conditions, condition -> within(condition, left));
        List<Expression> toRight =
                only(join.expressions(), condition -> within(condition, right) && !Evaluators.mayFail(condition));
        // Such a condition stays above too, for the rows that it leaves without a partner.
        List<Expression> alsoRight = only(conditions, condition -> within(condition, right) && rejectsNull(condition));
        Joined pushed = join.on(
                push(join.left(), toLeft),
                push(join.right(), concat(toRight, alsoRight)),
                without(join.expressions(), toRight));
        return pushed.filter(without(conditions, toLeft));
    }

    private static boolean rejectsNull(Expression condition) {
        return isCall(condition, "=", "<", "<=", ">", ">=")
                && arguments(condition).stream().anyMatch(Reference.class::isInstance);
    }
}
