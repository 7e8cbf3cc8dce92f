package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static dev.millrace.sql.planner.algebra.Expressions.requireOrder;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Intervals;
import dev.millrace.sql.expression.Money;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.Measure;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.syntax.Term;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Expresses one call of an aggregate by the measures of the engine.
 *
 * @param results computes a measure for each group, or for each frame
 */
record AggregateCalls(
        Block block, boolean distinct, @Nullable Expression filter, Function<Measure, Reference> results) {

    static final List<String> NAMES = List.of("""
            count sum avg min max bool_and bool_or every string_agg stddev stddev_samp stddev_pop variance var_samp var_pop
            corr covar_pop covar_samp percentile_cont percentile_disc mode array_agg json_agg jsonb_agg json_object_agg jsonb_object_agg
            any_value regr_count regr_avgx regr_avgy regr_sxx regr_syy regr_sxy regr_slope regr_intercept regr_r2
            """.split("\\s"));

    /** @param ties orders a list where its own order does not */
    static Expression bind(Block block, Term term, List<Order> ties, Function<Measure, Reference> results) {
        Term call = term.is("FILTER") ? term.operand(0) : term;
        Expression filter = term.is("FILTER") ? block.condition(term.operand(1)) : null;
        String name = call.function();
        if (!NAMES.contains(name)) {
            throw Names.unknown("aggregate", name, NAMES);
        } else if (!block.queries.catalog.functions(name).isEmpty()) {
            throw new SqlException(name + " is an aggregate of SQL and one of your methods: rename the method");
        }
        List<Term> arguments = map(
                only(call.operands(), operand -> !operand.is("SORTED")),
                operand -> operand.is("DISTINCT") ? operand.operand(0) : operand);
        int expected = name.equals("mode") ? 0 : name.matches("string_agg|regr.*|corr|covar.*|.*object_agg") ? 2 : 1;
        if (arguments.size() != expected) {
            throw new SqlException(name + "() has " + arguments.size() + " arguments: give it "
                    + (name.equals("string_agg")
                            ? "a text and a delimiter"
                            : List.of("none", "one", "two").get(expected)));
        }
        List<Term> order =
                call.operands().size() > expected ? call.operand(expected).operands() : List.of();
        return new AggregateCalls(block, expected > 0 && call.operand(0).is("DISTINCT"), filter, results)
                .bind(name, arguments, order, ties);
    }

    private Expression bind(String name, List<Term> arguments, List<Term> order, List<Order> ties) {
        if (name.endsWith("_agg")) {
            List<Expression> values = map(arguments, block::value);
            return new ListAggregates(this, distinct ? orderOf(order) : Expressions.concat(orderOf(order), ties))
                    .bind(name, values);
        } else if (name.matches("percentile.*|mode")) {
            return ofOrderedSet(name, arguments, orderOf(order));
        } else if (!order.isEmpty()) {
            throw new SqlException(name + "() has no order: remove WITHIN GROUP");
        } else if (name.matches("stddev.*|var.*|corr|covar.*|regr.*")) {
            return new Statistics(this).bind(name, map(arguments, argument -> number(name, argument)));
        }
        Term argument = arguments.get(0);
        return switch (name) {
            case "count" ->
                measure(
                        Aggregate.Kind.COUNT,
                        argument instanceof Term.Name star && star.parts().equals(List.of("")) && !distinct
                                ? null
                                : distinct ? block.key(argument, "DISTINCT") : block.value(argument));
            case "sum" -> sum(number(name, argument));
            case "avg" -> average(number(name, argument));
            case "min", "max" ->
                ComparisonKeys.picked(
                        requireOrder(block.value(argument), name),
                        key -> measure(name.equals("min") ? Aggregate.Kind.MIN : Aggregate.Kind.MAX, key));
            case "any_value" -> measure(Aggregate.Kind.MIN, block.value(argument));
            case "bool_or" -> measure(Aggregate.Kind.MAX, block.condition(argument));
            default -> measure(Aggregate.Kind.MIN, block.condition(argument));
        };
    }

    private List<Order> orderOf(List<Term> items) {
        return map(
                items, item -> Rankings.orderOf(item, requireOrder(block.value(Rankings.valueOf(item)), "ORDER BY")));
    }

    private Expression number(String name, Term argument) {
        Expression value = block.value(argument);
        if (value.type().equals(Money.TYPE) && !name.equals("sum")) {
            throw SqlException.ofTypes(name + "() does not take money: cast it to numeric");
        } else if (value.type().kind() == ValueType.STRING && !value.type().equals(Money.TYPE)) {
            throw SqlException.ofTypes(name + "() needs numbers, and "
                    + (value instanceof Reference ? block.queries.variables.nameOf(value) : "its argument")
                    + " is text: cast it. For a file, millrace preview names the value that is no number");
        }
        return value;
    }

    private Expression sum(Expression value) {
        if (value.type().equals(Money.TYPE)) {
            return Money.ofCents(measure(Aggregate.Kind.SUM, Money.cents(value)));
        } else if (Intervals.isInterval(value.type()) && !distinct) {
            return Intervals.sum(value, part -> measure(Aggregate.Kind.SUM, part));
        }
        return measure(Aggregate.Kind.SUM, Intervals.asDuration(value));
    }

    private Expression average(Expression value) {
        Expression wide = value.type().kind() == ValueType.FLOAT32 ? Casts.of(value, "float8") : value;
        Expression sum = sum(wide);
        return call(
                "/",
                sum.type().equals(Expressions.BIGINT) ? Casts.of(sum, "numeric") : sum,
                measure(Aggregate.Kind.COUNT, distinct ? Intervals.asDuration(wide) : wide));
    }

    private Expression ofOrderedSet(String name, List<Term> arguments, List<Order> order) {
        if (order.size() != 1 || distinct) {
            throw new SqlException(
                    name + "() needs one value to sort, and no DISTINCT: write WITHIN GROUP (ORDER BY x) behind it");
        }
        var kind = Aggregate.Kind.valueOf(name.toUpperCase(Locale.ROOT));
        Order by = order.get(0);
        Expression sorted = kind == Aggregate.Kind.PERCENTILE_CONT ? Intervals.asDuration(by.value()) : by.value();
        boolean isFloat =
                kind == Aggregate.Kind.PERCENTILE_CONT && sorted.type().kind() != ValueType.DURATION;
        if (isFloat && !by.value().type().kind().isNumber()) {
            throw SqlException.ofTypes("percentile_cont() needs numbers or intervals: use percentile_disc()");
        }
        Expression value = isFloat ? Casts.of(sorted, "float8") : sorted;
        Function<@Nullable Object, Expression> at = fraction -> {
            if (!(fraction instanceof Double share && share >= 0 && share <= 1)) {
                throw new SqlException(name + "() needs a constant fraction from 0 to 1: write 0.5 for the median");
            }
            var set = new Aggregate.OrderedSet(share, by.descending());
            return ComparisonKeys.picked(value, key -> measure(kind, key, set));
        };
        Expression fractions = arguments.isEmpty() ? bigint(0) : block.value(arguments.get(0));
        Object constant = Expressions.valueOf(
                Casts.of(fractions, fractions.type().kind() == ValueType.ARRAY ? "float8[]" : "float8"));
        if (constant instanceof List<?> several && !several.isEmpty()) {
            List<Expression> values = map(several, at);
            return call("case", call("is not null", values.get(0)), Functions.call("array", values));
        }
        return at.apply(constant);
    }

    Reference measure(Aggregate.Kind kind, @Nullable Expression value) {
        return measure(kind, value, null);
    }

    private Reference measure(
            Aggregate.Kind kind, @Nullable Expression value, Aggregate.@Nullable OrderedSet orderedSet) {
        boolean isDistinct = distinct && kind != Aggregate.Kind.MIN && kind != Aggregate.Kind.MAX;
        // An argument must not fail for a row that the filter leaves out.
        return results.apply(
                value != null && filter != null && Evaluators.mayFail(value)
                        ? new Measure(kind, call("case", filter, value), isDistinct, null, orderedSet)
                        : new Measure(kind, value, isDistinct, filter, orderedSet));
    }
}
