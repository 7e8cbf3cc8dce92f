package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.streams.record.stored.SortKeys;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Replaces values by keys where their texts compare in another way than they do: jsonb, money, intervals, and text with a collation.
 * The engine knows only code points, so it groups, joins and sorts by these keys. Any other value is its own key.
 */
public final class ComparisonKeys {

    /** Takes a value and the {@linkplain Collation#rules rules} of its collation. Equal values have equal keys. */
    public static final String KEY = "comparison_key";

    /** Does the same, and appends a blank and the value. The value breaks ties, and {@link #VALUE} restores it. */
    static final String KEY_AND_VALUE = "key_and_value";

    static final String VALUE = "value_of_key";

    static final Set<String> ORDERS = Set.of("<", "<=", ">", ">=", "greatest", "least");
    static final Set<String> EQUALITIES =
            Set.of("=,<>,is distinct from,is not distinct from,in,nullif,= any,array_position,@>,<@,&&".split(","));

    private ComparisonKeys() {}

    public static Expression forEquality(Expression value) {
        SqlType type = Types.element(value.type());
        boolean hasSpellings = type.equals(SqlType.JSONB)
                || type.kind() == ValueType.INTERVAL
                || !Collation.of(type).isDeterministic();
        return hasSpellings ? call(KEY, value) : value;
    }

    public static Expression forOrder(Expression value) {
        SqlType type = Types.element(value.type());
        Collation collation = Collation.of(type);
        if (collation.isDeterministic() && !collation.isBinary()) {
            return call(KEY_AND_VALUE, value);
        }
        return type.equals(Money.TYPE) ? call(KEY, value) : forEquality(value);
    }

    /** Returns the value that a function such as {@code min} picks by its order. */
    public static Expression picked(Expression value, UnaryOperator<Expression> picking) {
        return forOrder(value).equals(value)
                ? picking.apply(value)
                : new Call(VALUE, List.of(picking.apply(call(KEY_AND_VALUE, value))), value.type());
    }

    /** Returns a call that compares the keys of its arguments, if it compares values that have keys. */
    static Expression inPlaceOfValues(Call call) {
        String function = call.function();
        SqlType first = call.arguments().isEmpty()
                ? call.type()
                : call.arguments().get(0).type();
        boolean readsDocument = function.contains("@") && first.kind() != ValueType.ARRAY;
        // Intervals need keys only in the engine: ValueOrder knows them.
        if ((!ORDERS.contains(function) && !EQUALITIES.contains(function))
                || readsDocument
                || first.kind() == ValueType.INTERVAL) {
            return call;
        }
        // A constant of money has the text of the locale C, and a column may not.
        boolean needsOrder = ORDERS.contains(function)
                || (Types.element(first).equals(Money.TYPE)
                        && call.arguments().stream().anyMatch(Evaluators::isConstant));
        List<Expression> values = Collations.alike(call.arguments());
        List<Expression> keys = values.stream()
                .map(value -> needsOrder ? forOrder(value) : forEquality(value))
                .toList();
        if (keys.equals(values)) {
            return call;
        }
        return switch (function) {
            case "nullif" ->
                Functions.call(
                        "case",
                        List.of(
                                new Call("=", keys, Types.named("bool")),
                                new Literal(null, call.type()),
                                values.get(0)));
            case "greatest", "least" -> {
                List<Expression> both =
                        values.stream().map(value -> call(KEY_AND_VALUE, value)).toList();
                yield new Call(
                        VALUE, List.of(new Call(function, both, both.get(0).type())), call.type());
            }
            default -> new Call(function, keys, call.type());
        };
    }

    /** Returns whether a call is one of these functions, on values that all have a key. */
    static boolean isSafe(Call call) {
        if (!call.function().equals(KEY) && !call.function().equals(KEY_AND_VALUE)) {
            return call.function().equals(VALUE);
        }
        SqlType type = Types.element(call.arguments().get(0).type());
        return type.kind() != ValueType.JSON && !type.equals(Money.TYPE);
    }

    private static Expression call(String function, Expression value) {
        var rules = new Literal(Collation.of(value.type()).rules(), Types.TEXT);
        return new Call(function, List.of(value, rules), Types.withElement(value.type(), Types.TEXT));
    }

    static void declare(String name, Overloads is) {
        if (name.equals(VALUE)) {
            is.form("any: any", call -> call.one(forElements(call.type(0), key -> ((String) key).split(" ", 2)[1])));
            return;
        }
        is.form(
                "any, text: any",
                call -> call.prepared(0, a -> {
                    Binding.Unary<String> sortable = sortable(Types.element(call.type(0)), a.text(1));
                    return forElements(call.type(0), value -> {
                        Object key = sortable.apply((String) value);
                        String digits =
                                HexFormat.of().formatHex(key instanceof byte[] bytes ? bytes : SortKeys.of(key));
                        return name.equals(KEY) ? digits : digits + " " + value;
                    });
                }));
    }

    private static Binding.Unary<String> sortable(SqlType type, String rules) {
        if (type.kind() == ValueType.JSON) {
            return JsonOrder::of;
        } else if (type.kind() == ValueType.INTERVAL) {
            return text -> Interval.of(text).length();
        }
        return type.equals(Money.TYPE) ? Money::amount : Collators.of(rules)::apply;
    }

    private static Binding.Unary<Object> forElements(SqlType type, Binding.Unary<Object> function) {
        return type.kind() == ValueType.ARRAY ? Casting.each(forElements(Types.member(type, 0), function)) : function;
    }
}
