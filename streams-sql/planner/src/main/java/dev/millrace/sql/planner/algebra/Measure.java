package dev.millrace.sql.planner.algebra;

import static dev.millrace.sql.planner.algebra.Expressions.requireEquality;

import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A call of one of the engine's aggregates. */
public record Measure(
        Aggregate.Kind kind,
        @Nullable Expression argument,
        boolean distinct,
        @Nullable Expression filter,
        Aggregate.@Nullable OrderedSet orderedSet) {
    public Measure(Aggregate.Kind kind, @Nullable Expression argument) {
        this(kind, argument, false, null, null);
    }

    /** Returns the value that a row adds, which is null for a row that the filter leaves out. */
    public Expression filteredArgument() {
        Expression value = argument == null ? Expressions.TRUE : argument;
        return filter == null ? value : Expressions.call("case", filter, value);
    }

    public static List<Expression> inputsOf(Collection<Measure> measures) {
        return measures.stream()
                .flatMap(measure -> Stream.of(measure.argument, measure.filter))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns PostgreSQL's type of the result. */
    public SqlType type() {
        if (argument == null || kind == Aggregate.Kind.COUNT) {
            return Expressions.BIGINT;
        } else if (kind == Aggregate.Kind.STRING_AGG || kind == Aggregate.Kind.DISTINCT_LIST) {
            return argument.type().members().get(0).type();
        } else if (kind != Aggregate.Kind.SUM) {
            return requireEquality(argument, kind.name().toLowerCase(Locale.ROOT))
                    .type();
        }
        return switch (argument.type().kind()) {
            case INT8, INT16, INT32 -> Expressions.BIGINT;
            case INT64, DECIMAL -> SqlType.decimal(0, argument.type().scale());
            case FLOAT32, FLOAT64, DURATION -> argument.type();
            case INTERVAL ->
                throw new SqlException(
                        "DISTINCT can't sum intervals that may have months: use extract(epoch FROM ...)");
            default ->
                throw new SqlException("values of type " + ExpressionText.of(argument.type())
                        + " have no sum or average: cast them to a number");
        };
    }
}
