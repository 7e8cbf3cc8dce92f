package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.UserFunction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds typed expressions by PostgreSQL's rules, or throws an {@link SqlException}. A literal of text takes the type that its place wants. */
public final class Functions {

    /** The call that takes a value and the name of an unknown type. It returns the value if that is of an enum, whose name no table tells. */
    public static final String AS_ENUM = "as enum";

    private static final Set<String> CHANGING = Set.of(
            "current_time clock_timestamp timeofday random rand gen_random_uuid nextval current_user session_user"
                    .split(" "));
    private static final Set<String> SETS =
            Set.of(("json_array_elements jsonb_array_elements json_array_elements_text jsonb_array_elements_text "
                            + "json_each jsonb_each json_each_text jsonb_each_text regexp_matches regexp_split_to_table string_to_table generate_series")
                    .split(" "));

    private Functions() {}

    /** Returns the names that are words, including those that {@link #call} refuses with a reason. */
    public static Set<String> names() {
        Set<String> names = new TreeSet<>(CHANGING);
        names.addAll(Now.TYPES.keySet());
        Family.names().filter(name -> name.matches("\\w+")).forEach(names::add);
        return names;
    }

    /** Returns the functions that return rows in PostgreSQL. */
    public static Set<String> setNames() {
        return SETS;
    }

    /** Returns the rows of one of {@link #setNames} as an array. */
    public static Expression elements(String name, List<Expression> arguments) {
        return resolve(name, arguments);
    }

    public static Expression call(String name, List<Expression> arguments) {
        if (CHANGING.contains(name)) {
            throw new SqlException(
                    name
                            + " changes while the rows stay the same, so no result could stay equal to the query: use a column, a constant or now()");
        }
        String typeOfNow = Now.TYPES.get(name);
        if (typeOfNow != null) {
            if (!arguments.isEmpty()) {
                throw new SqlException(name + " takes no arguments: round it with date_trunc");
            }
            return cast(Now.CALL, type(typeOfNow));
        }
        if (SETS.contains(name)) {
            throw new SqlException(name + " returns several rows: call it in FROM");
        }
        if (name.equals(AS_ENUM)) {
            return ForeignTypes.requireEnum(arguments.get(0), (Literal) arguments.get(1));
        }
        Expression ofMoney = Money.arithmetic(name, arguments);
        if (ofMoney != null) {
            return ofMoney;
        }
        ForeignTypes.check(name, arguments);
        return switch (name) {
            case "=", "<>", "<", "<=", ">", ">=", "is distinct from", "is not distinct from" ->
                resolve(name, byLengths(arguments));
            case "is null", "is not null" -> nullTest(name, arguments.get(0));
            case "age" ->
                resolve(
                        name,
                        arguments.size() == 1 ? List.of(cast(Now.CALL, type("date")), arguments.get(0)) : arguments);
            case "||", "-" ->
                resolve(
                        editsJson(name, arguments) ? name.equals("-") ? "jsonb_delete" : "jsonb_concat" : name,
                        arguments);
            case "nullif" -> nullIf(arguments);
            case "in" -> in(arguments.get(0), arguments.subList(1, arguments.size()));
            case "case" -> caseOf(arguments);
            case "item" ->
                !arguments.isEmpty() && arguments.get(0).type().kind() == ValueType.JSON
                        ? subscript(arguments)
                        : resolve(name, arguments);
            default -> resolve(name, arguments);
        };
    }

    /** Returns a call of the best overload of a user's function. */
    public static Expression call(List<UserFunction> overloads, List<Expression> arguments) {
        ToLongFunction<UserFunction> cost = overload -> Signature.of(overload).cost(arguments, false);
        UserFunction best = Collections.min(overloads, Comparator.comparingLong(cost));
        if (cost.applyAsLong(best) >= Signature.UNFIT) {
            throw SqlException.ofTypes(UserFunction.nameOf(best.id()) + " does not take "
                    + listOf(arguments.stream().map(Expression::type)) + ": give it "
                    + overloads.stream()
                            .map(each -> listOf(each.parameters().stream()))
                            .collect(Collectors.joining(" or ")));
        }
        List<Expression> converted = IntStream.range(0, arguments.size())
                .mapToObj(at -> cast(arguments.get(at), best.parameters().get(at)))
                .toList();
        return cast(new Call(best.id(), converted, best.result()), unlimited(best.result()));
    }

    private static String listOf(Stream<SqlType> types) {
        return types.map(type -> Types.name(unlimited(type))).collect(Collectors.joining(", ", "(", ")"));
    }

    /** Returns a type with its default digits: any for a decimal, and microseconds for a time. */
    public static SqlType unlimited(SqlType type) {
        return Types.unlimited(type);
    }

    /** Returns a struct of values with distinct names. */
    public static Expression row(List<String> names, List<Expression> values) {
        return new Call("row", values, NestedFunctions.rowType(names, values));
    }

    /** Returns an expression of exactly this type. */
    public static Expression cast(Expression value, SqlType type) {
        if (value.type().equals(type)) {
            return value;
        }
        if (value instanceof Literal literal && Types.isUnknown(literal)) {
            return literal(TextInput.valueOf(new Literal(literal.text(), type)), type);
        }
        Casting.of(value.type(), type);
        Call cast = new Call("cast", List.of(value), type);
        return value instanceof Literal
                        && type.kind() != ValueType.STRING
                        && Evaluators.of(cast) instanceof Evaluators.Constant constant
                ? literal(constant.value(), type)
                : cast;
    }

    /** Returns the type of a {@code CASE} or a {@code UNION} of these values. */
    public static SqlType commonType(List<Expression> values) {
        return Types.common(values);
    }

    /** Returns the type with one of PostgreSQL's names. */
    public static SqlType type(String name) {
        return Types.named(name.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a type, which may have digits, fields or brackets, is one of SQL's own. */
    public static boolean isType(String written) {
        return Types.isKnown(written.replaceFirst("[ (\\[].*", "")
                .replaceFirst("^(bpchar|char|character)$", "text")
                .toLowerCase(Locale.ROOT));
    }

    /** Returns a number as an integer, a bigint or a numeric: the first that holds it. */
    public static Expression number(String text) {
        BigDecimal number = (BigDecimal) Objects.requireNonNull(TextInput.valueOf(new Literal(text, type("numeric"))));
        int bits = number.unscaledValue().bitLength();
        return literal(
                number,
                text.matches("[-+]?\\d+") && bits < Long.SIZE
                        ? type(bits < Integer.SIZE ? "int" : "bigint")
                        : Decimals.type(Math.max(number.precision(), number.scale()), number.scale()));
    }

    /** Returns an interval in the narrowest of its {@linkplain Intervals types}. */
    public static Expression interval(@Nullable String text) {
        Object value = TextInput.valueOf(new Literal(text, SqlType.of(ValueType.INTERVAL)));
        return cast(
                new Literal(text, Types.TEXT), Intervals.typeOf(value == null ? Interval.ZERO : Interval.of(value)));
    }

    /** Returns an interval of a type with fields, such as {@code day to hour}. */
    public static Expression interval(String text, String fields) {
        try {
            return interval(IntervalText.write(IntervalText.read(text.strip(), fields)));
        } catch (ValueException | ArithmeticException e) {
            throw new SqlException("'%.80s' is no interval: write it as 1 day 02:30:00".formatted(text), 0, e);
        }
    }

    private static Literal literal(@Nullable Object value, SqlType type) {
        return new Literal(value == null ? null : TextForms.write(value, type), type);
    }

    private static Expression resolve(String name, List<Expression> arguments) {
        if (Family.names().noneMatch(name::equals)) {
            throw Types.unknown("function", name, names());
        }
        List<Expression> all = new ArrayList<>(arguments);
        if (name.startsWith("jsonb_")
                && Family.JSON.has(name)
                && !all.isEmpty()
                && all.get(0).type().kind() == ValueType.STRING) {
            all.set(0, resolve("jsonb", List.of(all.get(0))));
        }
        return Overloads.call(name, all);
    }

    /** As overloads, these would also take any text for JSON. */
    private static boolean editsJson(String operator, List<Expression> arguments) {
        return arguments.size() == 2
                && arguments.get(0).type().kind() == ValueType.JSON
                && (operator.equals("-")
                        || Types.isUnknown(arguments.get(1))
                        || arguments.get(1).type().kind() == ValueType.JSON);
    }

    private static Expression nullTest(String test, Expression value) {
        if (value.type().kind() != ValueType.STRUCT
                || !NestedFunctions.RECORD.equals(value.type().foreign())) {
            return resolve(test, List.of(value));
        }
        return resolve(
                "and",
                value.type().members().stream()
                        .map(field -> resolve("field", List.of(value, new Literal(field.name(), Types.TEXT))))
                        .map(field -> resolve(test, List.of(field)))
                        .toList());
    }

    /** Unlike {@code ->}, a subscript finds nothing in a single value of a jsonb. */
    private static Expression subscript(List<Expression> arguments) {
        List<Expression> ofJson = new ArrayList<>(arguments);
        ofJson.set(0, cast(arguments.get(0), SqlType.of(ValueType.JSON)));
        return cast(resolve("->", ofJson), arguments.get(0).type());
    }

    /** Compares intervals without months as durations, which joins and the optimizer know. */
    private static List<Expression> byLengths(List<Expression> values) {
        SqlType common = Types.common(values);
        return common.hasDaysAndTime()
                ? values.stream()
                        .map(value -> cast(value, Intervals.durationFor(common)))
                        .toList()
                : compared(values);
    }

    /** A real meets other numbers as a double, though their common type is real. */
    private static List<Expression> compared(List<Expression> values) {
        SqlType common = Types.common(values);
        boolean widens = common.kind() == ValueType.FLOAT32
                && values.stream()
                        .anyMatch(value ->
                                !Types.isUnknown(value) && !value.type().equals(common));
        return values.stream()
                .map(value -> Types.coerce(value, widens ? type("float8") : common))
                .toList();
    }

    /** The first value keeps its type where PostgreSQL has an operator for the two types. */
    private static Expression nullIf(List<Expression> values) {
        Expression call = resolve("nullif", compared(values));
        SqlType first = values.get(0).type();
        return Types.isUnknown(values.get(0)) || Types.isWhole(first) || first.kind() == ValueType.DECIMAL
                ? call
                : cast(call, first);
    }

    /** Several constants share a type and a look-up. Each other item is compared on its own. */
    private static Expression in(Expression value, List<Expression> items) {
        List<Expression> constants =
                items.stream().filter(Evaluators::isConstant).toList();
        List<Expression> tests = new ArrayList<>();
        if (constants.size() > 1) {
            tests.add(resolve(
                    "in", Stream.concat(Stream.of(value), constants.stream()).toList()));
        }
        for (Expression item : items) {
            if (constants.size() == 1 || !Evaluators.isConstant(item)) {
                tests.add(call("=", List.of(value, item)));
            }
        }
        return tests.size() == 1 ? tests.get(0) : resolve("or", tests);
    }

    private static Expression caseOf(List<Expression> parts) {
        IntPredicate isResult = at -> at % 2 == 1 || at == parts.size() - 1;
        SqlType type = Types.common(IntStream.range(0, parts.size())
                .filter(isResult)
                .mapToObj(parts::get)
                .toList());
        List<Expression> typed = new ArrayList<>();
        for (Expression part : parts) {
            boolean isCondition = !isResult.test(typed.size());
            if (isCondition && !Types.isUnknown(part) && part.type().kind() != ValueType.BOOLEAN) {
                throw SqlException.ofTypes(
                        "WHEN has a value of type " + Types.name(part.type()) + ": write a condition");
            }
            typed.add(Types.coerce(part, isCondition ? type("bool") : type));
        }
        return new Call("case", List.copyOf(typed), type);
    }
}
