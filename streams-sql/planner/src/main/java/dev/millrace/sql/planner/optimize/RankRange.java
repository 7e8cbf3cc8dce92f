package dev.millrace.sql.planner.optimize;

import static dev.millrace.sql.planner.algebra.Expressions.arguments;
import static dev.millrace.sql.planner.algebra.Expressions.isCall;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Relation.Ranked;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of a ranking that some conditions let through.
 *
 * @param others the conditions that the range does not replace
 */
record RankRange(int first, int last, List<Expression> others) {

    /** Returns null if they leave more rows than the engine ranks in memory. */
    static @Nullable RankRange of(Ranked ranked, List<Expression> conditions) {
        long first = 1;
        long last = Long.MAX_VALUE;
        List<Expression> others = new ArrayList<>();
        for (Expression condition : conditions) {
            int side = arguments(condition).indexOf(ranked.number());
            if (side >= 0
                    && isCall(condition, "=", "<", "<=", ">", ">=")
                    && Expressions.valueOf(arguments(condition).get(1 - side)) instanceof Long value) {
                long bound = Math.max(0, Math.min(value, Integer.MAX_VALUE));
                int strict = isCall(condition, "<", ">") ? 1 : 0;
                boolean upper = isCall(condition, "<", "<=") == (side == 0);
                first = !upper || isCall(condition, "=") ? Math.max(first, bound + strict) : first;
                last = upper || isCall(condition, "=") ? Math.min(last, bound - strict) : last;
            } else {
                last = Math.min(last, greatestListed(condition, ranked.number()));
                others.add(condition);
            }
        }
        if (last > Rank.LAST_MAX) {
            return null;
        }
        return first > last
                ? new RankRange(1, 1, List.of(Expressions.FALSE))
                : new RankRange((int) first, (int) last, others);
    }

    /** Returns the end of a condition such as {@code number IN (1, 2)}, and the greatest long for any other. */
    private static long greatestListed(Expression condition, Expression number) {
        if (!isCall(condition, "in") || !arguments(condition).get(0).equals(number)) {
            return Long.MAX_VALUE;
        }
        return arguments(condition).stream()
                .skip(1)
                .mapToLong(item -> Expressions.valueOf(item) instanceof Long value ? value : Long.MAX_VALUE)
                .reduce(0, Math::max);
    }
}
