package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.bigint;
import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.expression.Intervals;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.planner.algebra.Expressions;
import dev.millrace.sql.planner.algebra.FramedCall;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.syntax.Term;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The frame of a window.
 *
 * @param order that of the window; for a range with offsets, in the type of its bounds
 * @param rows counts the rows of the frame
 */
record BoundFrame(List<Order> order, FramedCall rows) {

    /** No partition has more rows, and sums of such numbers don't overflow. */
    private static final long OFFSET_MAX = 1L << 60;

    static BoundFrame of(Block block, List<Order> order, @Nullable Term written) {
        if (written == null) {
            return new BoundFrame(order, FramedCall.counting(Over.Kind.COUNT, Frame.DEFAULT));
        }
        var unit = Frame.Unit.valueOf(written.operand(0).text().toUpperCase(Locale.ROOT));
        var exclusion = Frame.Exclusion.valueOf(
                written.operand(3).text().toUpperCase(Locale.ROOT).replace(' ', '_'));
        Term start = written.operand(1);
        Term end = written.operand(2);
        if (sign(start) > sign(end) || (isUnbounded(start) && sign(start) > 0) || (isUnbounded(end) && sign(end) < 0)) {
            throw written.refusal("the frame ends before it starts: write BETWEEN the earlier bound AND the later one");
        } else if (unit == Frame.Unit.GROUPS && order.isEmpty()) {
            throw written.refusal("a frame of GROUPS needs an order: add ORDER BY");
        }
        var frame = new Frame(unit, offset(block, unit, start), offset(block, unit, end), exclusion);
        List<Term> ranged = only(
                List.of(start, end),
                bound -> unit == Frame.Unit.RANGE && !bound.operands().isEmpty());
        if (ranged.isEmpty()) {
            return new BoundFrame(order, FramedCall.counting(Over.Kind.COUNT, frame));
        }
        if (order.size() != 1) {
            throw written.refusal("a RANGE with an offset needs exactly one value in ORDER BY: use ROWS or GROUPS");
        }
        return ofRange(block, order.get(0), frame, ranged, written);
    }

    private static BoundFrame ofRange(Block block, Order by, Frame frame, List<Term> ranged, Term written) {
        Expression value = withRoom(Intervals.asDuration(by.value()));
        Map<Term, Expression> edges = new LinkedHashMap<>();
        boolean isUneven = false;
        for (Term bound : ranged) {
            Expression distance =
                    distance(block.value(bound.operand(0)), value.type().kind().isNumber());
            isUneven |= distance.type().kind() == ValueType.INTERVAL && Expressions.isTimestamp(value);
            edges.put(
                    bound,
                    Intervals.asDuration(call((sign(bound) < 0) == by.descending() ? "+" : "-", value, distance)));
        }
        SqlType type = Functions.commonType(concat(List.of(value), edges.values()));
        edges.replaceAll((bound, edge) -> Expressions.requireKey(Functions.cast(edge, type), "RANGE"));
        return new BoundFrame(
                List.of(new Order(Functions.cast(value, type), by.descending(), by.nullsFirst())),
                new FramedCall(
                        Over.Kind.COUNT,
                        null,
                        0,
                        isUneven ? new Frame(Frame.Unit.MONTHS, frame.start(), frame.end(), frame.exclusion()) : frame,
                        edges.get(written.operand(1)),
                        edges.get(written.operand(2))));
    }

    /** Returns the value in a type in which its bounds neither overflow nor wrap around. */
    private static Expression withRoom(Expression value) {
        return switch (value.type().kind()) {
            case INT8, INT16, INT32, INT64 -> Casts.of(value, "numeric");
            case FLOAT32 -> Casts.of(value, "float8");
            case TIME -> call("-", value, new Literal("00:00", value.type()));
            case DECIMAL, FLOAT64, DATE, TIMESTAMP, LOCAL_TIMESTAMP, DURATION -> value;
            default ->
                throw SqlException.ofTypes(
                        "a RANGE with an offset needs an order by a number or a time: use ROWS or GROUPS");
        };
    }

    private static Expression distance(Expression written, boolean isNumber) {
        if (!isNumber && written.type().kind().isNumber()) {
            throw SqlException.ofTypes("a RANGE of times needs an interval: write interval '1 day'");
        }
        Expression distance = Intervals.asDuration(Casts.of(written, isNumber ? "numeric" : "interval"));
        Expression zero = isNumber ? bigint(0) : Functions.interval("0 seconds");
        if (!Objects.equals(Expressions.valueOf(call(">=", distance, zero)), true)) {
            throw badOffset();
        }
        return distance;
    }

    private static @Nullable Long offset(Block block, Frame.Unit unit, Term bound) {
        if (isUnbounded(bound)) {
            return null;
        }
        long length = bound.operands().isEmpty() || unit == Frame.Unit.RANGE
                ? 1
                : constant(block, bound.operand(0), "the offset of a frame");
        if (length < 0) {
            throw badOffset();
        }
        return sign(bound) * length;
    }

    static long constant(Block block, Term term, String use) {
        if (Expressions.valueOf(Casts.of(block.value(term), "bigint")) instanceof Long number) {
            return Math.max(-OFFSET_MAX, Math.min(OFFSET_MAX, number));
        }
        throw term.refusal(use + " is supported only as a constant: write a whole number");
    }

    private static SqlException badOffset() {
        return new SqlException(
                "the offset of a frame must be a constant and not negative: use PRECEDING or FOLLOWING for its direction");
    }

    private static boolean isUnbounded(Term bound) {
        return sign(bound) != 0 && bound.operands().isEmpty();
    }

    private static int sign(Term bound) {
        return bound.is("PRECEDING") ? -1 : bound.is("FOLLOWING") ? 1 : 0;
    }
}
