package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three-valued logic, comparisons and choices. */
final class LogicFunctions {

    static final String NAMES = """
            and, or, not, =, <>, <, <=, >, >=, is null, is not null, is true, is not true, is false, is not false,
            is distinct from, is not distinct from, in, case, coalesce, nullif, greatest, least, cast, single_value, sort_key, error of,
            collate, comparison_key, key_and_value, value_of_key""";

    private LogicFunctions() {}

    static void declare(String name, Overloads is) {
        boolean negated = name.startsWith("is not");
        switch (name) {
            case "and", "or" -> is.form("bool...: bool", call -> junction(call.operands(), name.equals("or")));
            case "not" -> is.one("bool: bool", (Boolean value) -> !value);
            case "=", "<>", "<", "<=", ">", ">=" -> is.form("T, T: bool", call -> comparison(call, name));
            case "is null", "is not null" -> is.form("any: bool", call -> isNull(call, negated));
            case "is true", "is not true" -> is.form("bool: bool", call -> test(call, true, negated));
            case "is false", "is not false" -> is.form("bool: bool", call -> test(call, false, negated));
            case "is distinct from", "is not distinct from" -> is.form("T, T: bool", call -> distinct(call, negated));
            case "in" -> is.form("T, T...: bool", LogicFunctions::in);
            case "case" -> is.form("any...: any", call -> choice(call.operands()));
            case "coalesce" -> is.form("T...: T", call -> coalesce(call.operands()));
            case "nullif" ->
                is.form("T, T: T", LogicFunctions::nullIf)
                        .typed(call -> call.arguments().get(0).type());
            case "greatest" -> is.form("T...: T", call -> largest(call, ValueOrder.of(call.type(0))));
            case "least" ->
                is.form(
                        "T...: T",
                        call -> largest(call, ValueOrder.of(call.type(0)).reversed()));
            case "cast" -> is.form("any: any", call -> call.one(Casting.of(call.type(0), call.resultType())));
            case Collations.COLLATE -> is.form("any: any", call -> call.operands()[0]);
            case "single_value" -> is.form("bigint, T: T", call -> call.many(0, LogicFunctions::singleValue));
            case "sort_key" -> is.form("any, bool, bool: text", call -> call.many(0, a -> sortKey(a, call.type(0))));
            case "error of" -> is.form("any...: text", call -> firstError(call.operands()));
            default -> ComparisonKeys.declare(name, is);
        }
    }

    /** An operand's failure counts only if no other operand decides, so their order does not matter. */
    private static Evaluator junction(Evaluator[] operands, boolean deciding) {
        return row -> {
            Boolean result = !deciding;
            UnfitValueException failure = null;
            for (Evaluator operand : operands) {
                try {
                    Boolean value = (Boolean) operand.evaluate(row);
                    if (value == null) {
                        result = null;
                    } else if (value == deciding) {
                        return value;
                    }
                } catch (UnfitValueException e) {
                    failure = failure == null ? e : failure;
                }
            }
            if (failure != null) {
                throw failure;
            }
            return result;
        };
    }

    private static Evaluator comparison(Binding call, String operator) {
        Comparator<Object> order = ValueOrder.of(call.type(0));
        boolean[] bySign = {operator.contains("<"), operator.contains("="), operator.contains(">")};
        return call.two((a, b) -> bySign[Integer.signum(order.compare(a, b)) + 1]);
    }

    /** A row is null if all its fields are, and not null if none is. */
    private static Evaluator isNull(Binding call, boolean negated) {
        if (call.type(0).kind() != ValueType.STRUCT) {
            return test(call, null, negated);
        }
        return row -> call.operands()[0].evaluate(row) instanceof Map<?, ?> fields
                ? fields.values().stream().allMatch(field -> (field == null) != negated)
                : !negated;
    }

    private static Evaluator test(Binding call, @Nullable Object wanted, boolean negated) {
        Evaluator operand = call.operands()[0];
        return row -> Objects.equals(wanted, operand.evaluate(row)) != negated;
    }

    private static Evaluator distinct(Binding call, boolean negated) {
        Comparator<Object> order = Comparator.nullsLast(ValueOrder.of(call.type(0)));
        Evaluator[] operands = call.operands();
        return row -> (order.compare(operands[0].evaluate(row), operands[1].evaluate(row)) == 0) == negated;
    }

    private static Evaluator in(Binding call) {
        Comparator<Object> order = Comparator.nullsLast(ValueOrder.of(call.type(0)));
        Evaluator[] items = Arrays.copyOfRange(call.operands(), 1, call.size());
        Evaluator sorting = row ->
                Stream.of(items).map(item -> item.evaluate(row)).sorted(order).toArray();
        Evaluator list = Evaluators.folded(sorting, items);
        return row -> {
            Object value = call.operands()[0].evaluate(row);
            Object[] sorted = (Object[]) Objects.requireNonNull(list.evaluate(row));
            if (value != null && Arrays.binarySearch(sorted, value, order) >= 0) {
                return true;
            }
            return (value == null || sorted[sorted.length - 1] == null) ? null : false;
        };
    }

    private static Evaluator choice(Evaluator[] parts) {
        return row -> {
            for (int at = 0; at + 1 < parts.length; at += 2) {
                if (parts[at].evaluate(row) instanceof Boolean holds && holds) {
                    return parts[at + 1].evaluate(row);
                }
            }
            return parts.length % 2 == 0 ? null : parts[parts.length - 1].evaluate(row);
        };
    }

    private static Evaluator coalesce(Evaluator[] operands) {
        return row -> {
            Object value = null;
            for (int at = 0; value == null && at < operands.length; at++) {
                value = operands[at].evaluate(row);
            }
            return value;
        };
    }

    /** Its value is the message of the first operand that fails, or null. */
    private static Evaluator firstError(Evaluator[] operands) {
        return row -> {
            try {
                for (Evaluator operand : operands) {
                    operand.evaluate(row);
                }
                return null;
            } catch (UnfitValueException e) {
                return e.getMessage();
            }
        };
    }

    private static Evaluator nullIf(Binding call) {
        Comparator<Object> order = Comparator.nullsLast(ValueOrder.of(call.type(0)));
        return call.many(1, a -> order.compare(a.get(0), a.all().get(1)) == 0 ? null : a.get(0));
    }

    private static Evaluator largest(Binding call, Comparator<Object> order) {
        Comparator<Object> withNulls = Comparator.nullsFirst(order);
        return call.many(0, a -> Collections.max(a.all(), withNulls));
    }

    private static @Nullable Object singleValue(Arguments a) {
        if (a.all().get(0) instanceof Long count && count > 1) {
            throw new UnfitValueException(
                    "a subquery that is used as a value has more than one row: aggregate it, or narrow its condition");
        }
        return a.all().get(1);
    }

    /** Returns text that sorts as a value does: ascending or descending, and with nulls first or last. */
    private static String sortKey(Arguments a, SqlType type) throws ValueException {
        Object value = a.all().get(0);
        var key = new BinaryOutput();
        SortKeys.write(
                value != null && type.equals(SqlType.JSONB) ? JsonOrder.of((String) value) : value,
                (Boolean) a.get(1),
                (Boolean) a.get(2),
                key);
        return HexFormat.of().formatHex(key.toBytes());
    }
}
