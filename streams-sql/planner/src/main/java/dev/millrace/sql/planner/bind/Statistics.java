package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.SqlException;
import java.util.List;
import java.util.function.Function;

/** Computes spreads and correlations from exact sums. With sums of floats, their differences would lose all digits. */
record Statistics(AggregateCalls calls) {

    Expression bind(String name, List<Expression> values) {
        for (Expression value : values) {
            if (!value.type().kind().isNumber()) {
                throw new SqlException(
                        name + "() is not supported for " + ExpressionText.of(value.type()) + ": cast it to numeric");
            }
        }
        if (calls.distinct()) {
            throw new SqlException(
                    name + "() with DISTINCT is not supported: select the distinct values in a subquery");
        }
        Expression x = values.get(0);
        if (values.size() == 1) {
            return isFloat(x) ? ofFloats(name, x, x) : ofNumerics(name, x);
        }
        Expression y = values.get(1);
        return ofFloats(name, call("case", call("is not null", y), x), call("case", call("is not null", x), y));
    }

    private Expression ofNumerics(String name, Expression value) {
        Expression count = calls.measure(Aggregate.Kind.COUNT, value);
        return call(
                name.startsWith("stddev") ? "stddev_of" : "variance_of",
                count,
                sum(value),
                sum(call("*", exact(value), exact(value))),
                degrees(name, count));
    }

    private Expression ofFloats(String name, Expression x, Expression y) {
        Expression count = calls.measure(Aggregate.Kind.COUNT, x);
        if (name.startsWith("regr")) {
            return regression(name, count, /* x= */ y, /* y= */ x);
        } else if (name.equals("corr")) {
            Expression product = call("*", moment(count, x, x), moment(count, y, y));
            return call("/", moment(count, x, y), call("nullif", call("sqrt", product), bigint(0)));
        }
        Expression divisor = call("*", Casts.of(count, "float8"), call("nullif", degrees(name, count), bigint(0)));
        Expression covariance = call("/", moment(count, x, y), divisor);
        return name.startsWith("stddev") ? call("sqrt", covariance) : covariance;
    }

    private Expression regression(String name, Expression count, Expression x, Expression y) {
        Function<String, Expression> other = part -> regression("regr_" + part, count, x, y);
        return switch (name) {
            case "regr_count" -> count;
            case "regr_avgx" -> call("/", sum(Casts.of(x, "float8")), count);
            case "regr_avgy" -> call("/", sum(Casts.of(y, "float8")), count);
            case "regr_sxx" -> call("/", moment(count, x, x), count);
            case "regr_syy" -> call("/", moment(count, y, y), count);
            case "regr_sxy" -> call("/", moment(count, x, y), count);
            case "regr_slope" -> call("/", moment(count, x, y), call("nullif", moment(count, x, x), bigint(0)));
            case "regr_intercept" ->
                call("-", other.apply("avgy"), call("*", other.apply("slope"), other.apply("avgx")));
            default -> {
                // A horizontal line fits perfectly.
                Expression fit =
                        call("*", other.apply("slope"), regression("regr_slope", count, /* x= */ y, /* y= */ x));
                yield call("case", call("<>", moment(count, x, x), bigint(0)), call("coalesce", fit, bigint(1)));
            }
        };
    }

    /** Returns the sum of the products of the deviations, times their number. It is NaN if any value is not finite. */
    private Expression moment(Expression count, Expression x, Expression y) {
        Expression exact = call(
                "-", call("*", count, sum(call("*", exact(x), exact(y)))), call("*", sum(exact(x)), sum(exact(y))));
        Expression moment = Casts.of(exact, "float8");
        for (Expression value : only(List.of(x, y), Statistics::isFloat)) {
            moment = call("+", moment, sum(zeroIfFinite(value)));
        }
        return moment;
    }

    private Expression sum(Expression value) {
        return calls.measure(Aggregate.Kind.SUM, value);
    }

    private static Expression degrees(String name, Expression count) {
        return name.endsWith("_pop") ? count : call("-", count, bigint(1));
    }

    /** A direct cast would keep only 15 digits of a float. */
    private static Expression exact(Expression value) {
        if (!isFloat(value)) {
            return value.type().kind() == ValueType.DECIMAL ? value : Casts.of(value, "numeric(19)");
        }
        Expression digits = Casts.of(Casts.of(Casts.of(value, "float8"), "text"), "numeric");
        return call("case", call("<>", zeroIfFinite(value), bigint(0)), bigint(0), digits);
    }

    private static Expression zeroIfFinite(Expression value) {
        return call("-", value, value);
    }

    private static boolean isFloat(Expression value) {
        return value.type().kind() == ValueType.FLOAT32 || value.type().kind() == ValueType.FLOAT64;
    }
}
