package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.SqlType;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Moves between the three types that stand for PostgreSQL's interval. A duration is one length, whose hours are fewer than 24, as in the
 * difference of two timestamps. Arithmetic makes it a {@link SqlType#DAY_TIME}, and only the third type has months.
 */
public final class Intervals {

    private static final SqlType DURATION = SqlType.of(ValueType.DURATION);

    private Intervals() {}

    /** Returns an interval without months as a duration, for uses that need only its length. Any other value stays as it is. */
    public static Expression asDuration(Expression value) {
        return Types.element(value.type()).hasDaysAndTime()
                ? Functions.cast(value, Types.withElement(value.type(), durationFor(Types.element(value.type()))))
                : value;
    }

    /** Does the same for the columns of a view's topic, since targets have columns for durations. */
    public static Node asDurations(Node view) {
        List<Column> columns = view.columns();
        List<Expression> values = view instanceof Node.Project project
                ? project.values()
                : IntStream.range(0, columns.size())
                        .<Expression>mapToObj(at ->
                                new Expression.Reference(at, columns.get(at).type()))
                        .toList();
        List<Expression> written = values.stream().map(Intervals::asDuration).toList();
        Node input = view instanceof Node.Project project ? project.input() : view;
        return written.equals(values)
                ? view
                : new Node.Project(
                        input, written, columns.stream().map(Column::name).toList());
    }

    static SqlType durationFor(SqlType type) {
        return new SqlType(ValueType.DURATION, 0, Math.max(DURATION.scale(), type.scale()), List.of());
    }

    public static boolean isInterval(SqlType type) {
        return Types.widens(type.kind(), ValueType.INTERVAL);
    }

    /** Sums the months, the days and the times of intervals, each on their own. */
    public static Expression sum(Expression value, UnaryOperator<Expression> summing) {
        SqlType type = resultType(List.of(value));
        Expression months = type.hasDaysAndTime()
                ? Functions.number("0")
                : summing.apply(new Call("months of", List.of(value), Types.named("int")));
        List<Expression> sums = List.of(
                Functions.cast(months, Types.named("bigint")),
                summing.apply(new Call("days of", List.of(value), Types.named("int"))),
                summing.apply(new Call("time of", List.of(value), durationFor(type))));
        return new Call("interval of", sums, type);
    }

    /** Returns the type of an interval that is computed from some values. */
    static SqlType resultType(List<Expression> values) {
        List<SqlType> intervals = values.stream()
                .map(Expression::type)
                .filter(Intervals::isInterval)
                .toList();
        if (intervals.contains(SqlType.of(ValueType.INTERVAL))) {
            return SqlType.of(ValueType.INTERVAL);
        }
        SqlType dayTime = SqlType.DAY_TIME;
        int digits = intervals.stream()
                .mapToInt(SqlType::scale)
                .filter(scale -> scale > DURATION.scale())
                .max()
                .orElse(0);
        return intervals.isEmpty() ? DURATION : new SqlType(dayTime.kind(), 0, digits, List.of(), dayTime.foreign());
    }

    /** Returns the narrowest type for a constant. */
    static SqlType typeOf(Interval constant) {
        if (constant.months() != 0) {
            return SqlType.of(ValueType.INTERVAL);
        }
        return constant.equals(Interval.of(constant.length())) ? DURATION : SqlType.DAY_TIME;
    }
}
