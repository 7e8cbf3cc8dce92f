package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.UserFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The parameters and the result of an overload, written as {@code text, int, int=1: text}. A default follows {@code =}, and
 * {@code ...} repeats the last parameter. These words stand beside the names of types:
 *
 * <ul>
 * <li>{@code WHOLE}, {@code FLOAT}, {@code STAMP}: one signature for each integer, float or timestamp type.
 * <li>{@code T}, {@code T[]}: the common type of the arguments, and its array.
 * <li>{@code any}, {@code map}, {@code row}; {@code scalar} is a type without a {@code ||} of its own.
 * <li>{@code interval}: any of the {@linkplain Intervals three types}. As a result, it has months if an argument has.
 * <li>{@code json}: as a result, it is {@code jsonb} if the first argument is, or the function's name says so.
 * </ul>
 */
record Signature(List<String> parameters, List<String> defaults, boolean repeats, String result) {

    static final int UNFIT = 1_000_000;

    // Each cost outweighs several of those below it, which gives the order of PostgreSQL's rules.
    private static final int NARROWED = 10_000;
    private static final int WIDENED = 1_000;
    private static final int NOT_PREFERRED = 100;

    private static final Set<String> GENERIC = Set.of("T", "T[]", "any", "map", "row", "scalar");
    private static final Map<String, List<String>> GROUPS = Map.of(
            "WHOLE",
            List.of("int", "smallint", "bigint"),
            "FLOAT",
            List.of("float8", "real"),
            "STAMP",
            List.of("timestamptz", "timestamp"));

    /** Reads signatures with semicolons between them. */
    static List<Signature> parse(String text) {
        List<Signature> all = new ArrayList<>();
        for (String one : text.split(";")) {
            String group =
                    GROUPS.keySet().stream().filter(one::contains).findAny().orElse("");
            for (String type : GROUPS.getOrDefault(group, List.of(""))) {
                String[] sides = one.replace(group, type).replace("...", "").split(":");
                List<String> parameters = new ArrayList<>();
                List<String> defaults = new ArrayList<>();
                for (String parameter : sides[0].isEmpty() ? new String[0] : sides[0].split(",")) {
                    List<String> parts = List.of(parameter.split("=", -1));
                    parameters.add(parts.get(0).strip());
                    defaults.addAll(parts.subList(1, parts.size()));
                }
                all.add(new Signature(parameters, defaults, one.contains("..."), sides[1].strip()));
            }
        }
        return all;
    }

    static Signature of(UserFunction function) {
        List<String> parameters = function.parameters().stream()
                .map(type -> switch (type.kind()) {
                    case ARRAY -> "T[]";
                    case INT16 -> "int";
                    case FLOAT32 -> "float8";
                    default -> Types.names(type.kind()).get(0);
                })
                .toList();
        return new Signature(parameters, List.of(), false, "any");
    }

    static boolean isGeneric(String type) {
        return GENERIC.contains(type);
    }

    String parameter(int at) {
        return parameters.get(Math.min(at, parameters.size() - 1));
    }

    /** Returns 0 if the arguments need no conversion, and at least {@link #UNFIT} if none helps. */
    long cost(List<Expression> arguments, boolean isOperator) {
        if (arguments.size() < parameters.size() - defaults.size()
                || (arguments.size() > parameters.size() && !repeats)) {
            return UNFIT;
        }
        long cost = 0;
        for (int at = 0; at < arguments.size(); at++) {
            Expression argument = arguments.get(at);
            cost += !Types.isUnknown(argument)
                    ? cost(argument.type(), parameter(at))
                    : switch (parameter(at)) {
                        case "text", "json", "any", "scalar", "T", "T[]" -> 0;
                        case "map", "row" -> UNFIT;
                        case "float8", "timestamptz" -> 2;
                        default -> isOperator && parameter(0).equals(parameter(1)) ? 1 : 3;
                    };
        }
        return cost;
    }

    private static int cost(SqlType type, String parameter) {
        ValueType from = type.kind() == ValueType.INT8 ? ValueType.INT16 : type.kind();
        boolean fits = switch (parameter) {
            case "any", "T" -> true;
            case "scalar" -> type.members().isEmpty() && from != ValueType.JSON && from != ValueType.BYTES;
            case "T[]" -> from == ValueType.ARRAY;
            case "text[]" -> from == ValueType.ARRAY && Types.member(type, 0).kind() == ValueType.STRING;
            case "map" -> from == ValueType.MAP;
            case "row" -> from == ValueType.STRUCT;
            case "json" -> from == ValueType.JSON || from == ValueType.STRING;
            case "interval" -> Types.widens(from, ValueType.INTERVAL);
            default -> from == Types.named(parameter).kind();
        };
        if (fits || isGeneric(parameter) || from == ValueType.ARRAY) {
            return fits ? 0 : UNFIT;
        }
        ValueType to = Types.named(parameter).kind();
        if (Types.widens(from, to) && to != ValueType.FLOAT32) {
            return to == ValueType.FLOAT64 || to == ValueType.TIMESTAMP ? WIDENED : WIDENED + NOT_PREFERRED;
        }
        // PostgreSQL wants a cast here, but the whole numbers of most files are bigints.
        return from == ValueType.INT64 && to == ValueType.INT32 ? NARROWED : UNFIT;
    }

    /** Returns the call with converted arguments. */
    Call call(String name, List<Expression> arguments) {
        SqlType common = common(arguments);
        List<Expression> converted = IntStream.range(0, arguments.size())
                .mapToObj(at -> convert(arguments.get(at), parameter(at), common))
                // A time moves by the length alone, and the optimizer knows only durations.
                .map(argument ->
                        name.matches("[-+]") && !result.equals("interval") ? Intervals.asDuration(argument) : argument)
                .toList();

        SqlType type = switch (result) {
            case "T", "any" -> common;
            case "T[]" -> Types.arrayOf(common);
            case "interval" -> Intervals.resultType(converted);
            case "json", "json[]" ->
                Types.named(
                        name.startsWith("jsonb") || arguments.get(0).type().equals(SqlType.JSONB)
                                ? result.replace("json", "jsonb")
                                : result);
            default -> Types.named(result);
        };
        for (Expression argument : converted) {
            if (Types.hasSeconds(type.kind()) && argument.type().scale() > type.scale()) {
                type = Types.widened(argument.type(), type.kind());
            }
        }
        return new Call(name, converted, type);
    }

    List<Expression> withDefaults(List<Expression> arguments) {
        List<Expression> all = new ArrayList<>(arguments);
        for (int at = all.size(); at < parameters.size(); at++) {
            all.add(new Literal(defaults.get(at - parameters.size() + defaults.size()), Types.named(parameter(at))));
        }
        return all;
    }

    private SqlType common(List<Expression> arguments) {
        List<Expression> values = new ArrayList<>();
        boolean hasArrayText = false;
        for (int at = 0; at < arguments.size(); at++) {
            Expression argument = arguments.get(at);
            if (parameter(at).equals("T")) {
                values.add(argument);
            } else if (parameter(at).equals("T[]") && Types.isUnknown(argument)) {
                hasArrayText = true;
            } else if (parameter(at).equals("T[]")) {
                values.add(new Reference(at, Types.member(argument.type(), 0)));
            }
        }
        if (hasArrayText) {
            values.add(new Reference(0, Types.unlimited(Types.common(values))));
        }
        return Types.common(values);
    }

    private static Expression convert(Expression argument, String parameter, SqlType common) {
        if (parameter.startsWith("T")) {
            return Types.coerce(argument, parameter.equals("T") ? common : Types.arrayOf(common));
        }
        if (cost(argument.type(), parameter) == 0) {
            return argument;
        }
        if (argument instanceof Literal literal && Types.isUnknown(literal)) {
            return parameter.equals("interval")
                    ? Functions.interval(literal.text())
                    : Functions.cast(literal, Types.named(parameter));
        }
        return Functions.cast(
                argument, Types.widened(argument.type(), Types.named(parameter).kind()));
    }
}
