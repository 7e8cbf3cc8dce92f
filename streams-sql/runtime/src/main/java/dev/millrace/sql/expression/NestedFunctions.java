package dev.millrace.sql.expression;

import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Functions of arrays, maps and structs. */
final class NestedFunctions {

    static final String NAMES = """
            row, field, item, array, ||, @>, <@, &&, = any, cardinality, array_length, array_position, array_append,
            array_cat, array_remove, array_to_string, generate_series""";

    /** Marks a struct that a query has made. Unlike that of an input, it counts as null if all of its fields are. */
    static final String RECORD = "record";

    private interface Search {
        @Nullable
        Object apply(Arguments arguments, Comparator<Object> order);
    }

    private NestedFunctions() {}

    static void declare(String name, Overloads is) {
        switch (name) {
            case "row" ->
                is.form("any...: any", NestedFunctions::row)
                        .typed(call -> rowType(
                                IntStream.rangeClosed(1, call.arguments().size())
                                        .mapToObj(at -> "f" + at)
                                        .toList(),
                                call.arguments()));
            case "field" ->
                is.<Map<?, ?>, String>two("row, text: any", Map::get).typed(NestedFunctions::fieldType);
            case "item" ->
                is.two("T[], bigint: T", NestedFunctions::element)
                        .two("T[], int: T", NestedFunctions::element)
                        .<Map<?, ?>, Object>two("map, text: any; map, WHOLE: any", Map::get)
                        .typed(NestedFunctions::valueType);
            case "array" ->
                is.form("T...: T[]", call -> call.many(0, Arguments::all)).typed(NestedFunctions::flat);
            case "||" -> is.form("T[], T[]: T[]; T[], T: T[]; T, T[]: T[]", NestedFunctions::concatenation);
            case "array_cat" -> is.form("T[], T[]: T[]", NestedFunctions::concatenation);
            case "array_append" ->
                is.form("T[], T: T[]", NestedFunctions::concatenation).typed(NestedFunctions::flat);
            case "@>" ->
                search(
                        is,
                        "T[], T[]: bool",
                        2,
                        (a, order) -> found(a, 1, order) == list(a, 1).size());
            case "<@" ->
                search(
                        is,
                        "T[], T[]: bool",
                        2,
                        (a, order) -> found(a, 0, order) == list(a, 0).size());
            case "&&" -> search(is, "T[], T[]: bool", 2, (a, order) -> found(a, 0, order) > 0);
            case "= any" -> search(is, "T, T[]: bool", 0, NestedFunctions::equalsAny);
            case "array_position" ->
                search(
                        is,
                        "T[], T: int",
                        1,
                        (a, order) -> position(list(a, 0), a.all().get(1), order));
            case "array_remove" -> search(is, "T[], T: T[]", 1, NestedFunctions::without);
            case "cardinality" ->
                is.<List<?>>one("T[]: int", List::size)
                        .typed(NestedFunctions::flat)
                        .<Map<?, ?>>one("map: int", Map::size);
            case "array_length" ->
                is.two(
                                "T[], int: int",
                                (List<?> array, Long axis) -> axis != 1 || array.isEmpty() ? null : array.size())
                        .typed(NestedFunctions::flat);
            case "array_to_string" ->
                is.form("T[], text: text; T[], text, text: text", call -> call.many(2, a -> join(a, call.type(0))))
                        .typed(NestedFunctions::flat);
            case "generate_series" ->
                is.many("int, int, int=1: int[]; bigint, bigint, bigint=1: bigint[]", NestedFunctions::series);
            default -> throw new AssertionError(name);
        }
    }

    static SqlType rowType(List<String> names, List<Expression> values) {
        List<Column> fields = IntStream.range(0, names.size())
                .mapToObj(at -> new Column(names.get(at), values.get(at).type()))
                .toList();
        return new SqlType(ValueType.STRUCT, 0, 0, fields, RECORD);
    }

    private static Evaluator row(Binding call) {
        List<Column> fields = call.resultType().members();
        return call.many(0, a -> {
            Map<String, @Nullable Object> row = new LinkedHashMap<>();
            for (int at = 0; at < fields.size(); at++) {
                row.put(fields.get(at).name(), a.all().get(at));
            }
            return row;
        });
    }

    private static SqlType fieldType(Call call) {
        List<Column> fields = call.arguments().get(0).type().members();
        List<String> names = fields.stream().map(Column::name).toList();
        String name = call.arguments().get(1) instanceof Literal literal ? String.valueOf(literal.text()) : "";
        if (!names.contains(name)) {
            throw new SqlException(
                    Printable.line("the field " + name + " is unknown: use one of " + String.join(", ", names)));
        }
        return fields.get(names.indexOf(name)).type();
    }

    private static SqlType valueType(Call call) {
        SqlType map = call.arguments().get(0).type();
        SqlType key = Types.member(map, 0);
        if (Types.isWhole(call.arguments().get(1).type()) ? !Types.isWhole(key) : key.kind() != ValueType.STRING) {
            throw new SqlException("the keys of this map have the type " + Types.name(key)
                    + ": look up text by text, or an integer by an integer");
        }
        return Types.member(map, 1);
    }

    /** Refuses an array of arrays, which PostgreSQL takes as one array with more dimensions. */
    private static SqlType flat(Call call) {
        if (Types.name(call.type()).endsWith("[][]")
                || Types.name(call.arguments().get(0).type()).endsWith("[][]")) {
            throw new SqlException(
                    call.function() + " does not support arrays of arrays: take the inner ones with [n] or UNNEST");
        }
        return call.type();
    }

    private static void search(Overloads is, String signature, int required, Search body) {
        is.form(signature, call -> {
                    SqlType array = call.type(signature.startsWith("T[]") ? 0 : 1);
                    Comparator<Object> order = Comparator.nullsLast(ValueOrder.of(Types.member(array, 0)));
                    return call.many(required, a -> body.apply(a, order));
                })
                .typed(NestedFunctions::flat);
    }

    private static List<?> list(Arguments a, int at) {
        return (List<?>) a.get(at);
    }

    private static @Nullable Object element(List<?> array, long position) {
        return position >= 1 && position <= array.size() ? array.get((int) position - 1) : null;
    }

    private static @Nullable Integer position(List<?> array, @Nullable Object value, Comparator<Object> order) {
        for (int at = 0; at < array.size(); at++) {
            if (order.compare(array.get(at), value) == 0) {
                return at + 1;
            }
        }
        return null;
    }

    /** Counts the elements of one array that the other has. */
    private static long found(Arguments a, int at, Comparator<Object> order) {
        Set<Object> others = new TreeSet<>(order);
        others.addAll(list(a, 1 - at));
        return list(a, at).stream()
                .filter(element -> element != null && others.contains(element))
                .count();
    }

    private static List<?> without(Arguments a, Comparator<Object> order) {
        return list(a, 0).stream()
                .filter(element -> order.compare(element, a.all().get(1)) != 0)
                .toList();
    }

    private static @Nullable Object equalsAny(Arguments a, Comparator<Object> order) {
        Object value = a.all().get(0);
        if (!(a.all().get(1) instanceof List<?> array) || (value == null && !array.isEmpty())) {
            return null;
        }
        boolean isFound = position(array, value, order) != null;
        return (isFound || position(array, null, order) == null) ? isFound : null;
    }

    private static Evaluator concatenation(Binding call) {
        return call.many(0, a -> {
            List<@Nullable Object> all = new ArrayList<>();
            for (int at = 0; at < 2; at++) {
                if (call.type(at).kind() != ValueType.ARRAY) {
                    all.add(a.all().get(at));
                } else if (a.all().get(at) instanceof List<?> array) {
                    all.addAll(array);
                }
            }
            Operands.requireSize(all.size());
            return all.isEmpty() && a.all().stream().allMatch(Objects::isNull) ? null : all;
        });
    }

    private static String join(Arguments a, SqlType array) throws ValueException {
        Operands.requireGrowth((long) list(a, 0).size()
                * (a.text(1).length() + Objects.toString(a.optional(2), "").length()));
        return list(a, 0).stream()
                .map(element -> element == null ? a.optional(2) : TextForms.write(element, Types.member(array, 0)))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(a.text(1)));
    }

    private static List<Long> series(Arguments a) throws ValueException {
        long first = (Long) a.get(0);
        long step = (Long) a.get(2);
        Operands.require(step != 0, "is a step of zero");
        long steps = Math.floorDiv(Math.subtractExact((Long) a.get(1), first), step);
        Operands.requireGrowth(steps);
        return LongStream.rangeClosed(0, steps)
                .mapToObj(at -> first + at * step)
                .toList();
    }
}
