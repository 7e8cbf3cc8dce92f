package dev.millrace.sql.planner;

import static dev.millrace.sql.planner.RandomExpressions.Type.ARRAY;
import static dev.millrace.sql.planner.RandomExpressions.Type.BOOLEAN;
import static dev.millrace.sql.planner.RandomExpressions.Type.INTEGER;
import static java.util.stream.Collectors.joining;

import dev.millrace.sql.planner.RandomExpressions.Type;
import dev.millrace.sql.planner.RandomExpressions.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes random queries over {@link RandomTables} that have exactly one answer. The columns of each are c0, c1, and so on. */
final class RandomQueries {

    /** A part of FROM. */
    private record Item(String sql, List<Value> values) {}

    /** A query of WITH, or a view. */
    private record Named(String name, List<Type> types) {}

    private final Random random;
    private final RandomExpressions write;
    private final List<Named> named = new ArrayList<>();
    private int aliases;

    RandomQueries(Random random) {
        this.random = random;
        this.write = new RandomExpressions(random, this);
    }

    /** Returns the query of a view, which later ones may read. */
    String view(String name) {
        List<Type> types = someTypes();
        String query = query(types, List.of(), random.nextInt(3));
        named.add(new Named(name, types));
        return query;
    }

    /** @param levels of subqueries that it may have */
    String query(List<Type> types, List<Value> outer, int levels) {
        if (levels > 0 && write.oneIn(5)) {
            return "(%s) %s%s (%s)"
                    .formatted(
                            query(types, outer, levels - 1),
                            write.pick(List.of("UNION", "UNION", "INTERSECT", "EXCEPT")),
                            write.oneIn(2) ? " ALL" : "",
                            query(types, outer, levels - 1));
        } else if (levels > 0 && write.oneIn(6)) {
            var with = new Named("w" + aliases++, List.of(INTEGER, INTEGER));
            String definition = recursion(with.name);
            named.add(with);
            String body = select(types, outer, levels);
            named.remove(with);
            return "WITH RECURSIVE %s (c0, c1) AS (%s) %s".formatted(with.name, definition, body);
        } else if (levels > 0 && write.oneIn(5)) {
            var with = new Named("w" + aliases++, someTypes());
            String definition = query(with.types, List.of(), levels - 1);
            named.add(with);
            String body = select(types, outer, levels);
            named.remove(with);
            return "WITH %s AS (%s) %s".formatted(with.name, definition, body);
        }
        String limit = " ORDER BY %s LIMIT %d OFFSET %d"
                .formatted(list(types.size(), at -> (at + 1) + direction()), 1 + random.nextInt(4), random.nextInt(2));
        return select(types, outer, levels) + (write.oneIn(8) ? limit : "");
    }

    /** Returns the nodes that some nodes reach over edges with cycles, each with its start or with the length of its way. */
    String recursion(String name) {
        Item first = table(write.pick(List.of("keyed", "paired")));
        Item edges = table(write.pick(List.of("keyed", "paired", "keyless", "events")));
        boolean all = write.oneIn(2);
        return "SELECT id::bigint, %s FROM %s WHERE %s UNION %s SELECT %s big, %s FROM %s %s JOIN %s ON id = c0 WHERE %s AND %s"
                .formatted(
                        all ? "0" : "id",
                        first.sql,
                        write.oneIn(2) ? "true" : write.of(BOOLEAN, first.values, 1, 0),
                        all ? "ALL" : "",
                        write.oneIn(4) ? "DISTINCT" : "",
                        all ? "c1 + 1" : "c1",
                        name,
                        write.oneIn(4) ? "LEFT" : "",
                        edges.sql,
                        all ? "c1 < 2" : "true",
                        write.oneIn(2) ? "true" : write.of(BOOLEAN, edges.values, 1, 0));
    }

    /** Returns a subquery with at most one row. */
    String single(Type type, List<Value> outer, int levels) {
        if (write.oneIn(4)) {
            return "(%s ORDER BY 1%s LIMIT 1)".formatted(select(List.of(type), outer, levels), direction());
        } else if (write.oneIn(4)) {
            Item row = table("keyed");
            return "(SELECT %s FROM %s WHERE %s = %s)"
                    .formatted(
                            write.of(type, row.values, 1, 0),
                            row.sql,
                            row.values.get(0).sql(),
                            write.of(INTEGER, outer, 0, 0));
        }
        Item from = from(outer, levels);
        List<Value> results =
                Stream.generate(() -> write.aggregate(from.values)).limit(6).toList();
        String value = results.stream()
                .filter(result -> result.type() == type)
                .map(Value::sql)
                .findFirst()
                .orElseGet(() -> "CASE WHEN count(*) > 1 THEN " + write.of(type, outer, 0, 0) + " END");
        return "(SELECT %s FROM %s%s)".formatted(value, from.sql, where(from, outer, levels));
    }

    private String select(List<Type> types, List<Value> outer, int levels) {
        Item from = from(outer, levels);
        String rest = " FROM " + from.sql + where(from, outer, levels);
        List<Value> visible = new ArrayList<>(from.values);
        if (write.oneIn(3)) {
            visible.clear();
            Stream.generate(() -> group(from)).limit(random.nextInt(3)).forEach(visible::add);
            String groups = visible.stream().map(Value::sql).collect(joining(", "));
            if (!visible.isEmpty() && write.oneIn(3)) {
                rest += " GROUP BY "
                        + write.pick(List.of("ROLLUP (%s)", "CUBE (%s)", "GROUPING SETS (%s, (), ())"))
                                .formatted(groups);
                visible.replaceAll(group -> new Value(group.sql(), group.type(), false));
                visible.add(new Value("grouping(" + groups + ")", INTEGER, false));
            } else {
                rest += " GROUP BY " + (visible.isEmpty() ? "()" : groups);
            }
            Stream.generate(() -> write.aggregate(from.values)).limit(4).forEach(visible::add);
            rest += write.oneIn(3) ? " HAVING " + write.of(BOOLEAN, visible, 1, levels) : "";
        }
        List<Value> scope = write.oneIn(4) ? both(visible, outer) : visible;
        return (write.oneIn(7) ? "SELECT DISTINCT " : "SELECT ")
                + list(types.size(), at -> write.of(types.get(at), scope, 1 + random.nextInt(2), levels) + " AS c" + at)
                + rest;
    }

    private Value group(Item from) {
        Value column = write.pick(from.values);
        return column.type() == INTEGER && write.oneIn(3)
                ? new Value("(" + column.sql() + " % 2)", INTEGER, false)
                : column;
    }

    private String where(Item from, List<Value> outer, int levels) {
        List<String> parts = new ArrayList<>();
        if (!outer.isEmpty() && !write.oneIn(4)) {
            parts.add(tie(from.values, outer, write.pick(List.of("=", "=", "=", "<", "IS NOT DISTINCT FROM"))));
        }
        if (write.oneIn(parts.isEmpty() ? 2 : 3)) {
            parts.add(write.of(BOOLEAN, both(from.values, outer), 2, levels));
        }
        return parts.isEmpty() ? "" : " WHERE " + String.join(" AND ", parts);
    }

    /** Compares a column of one side with one of the other. Each item has an integer. */
    private String tie(List<Value> own, List<Value> others, String sign) {
        Value other = write.pick(others);
        Type type = other.type() == Type.NUMERIC && write.oneIn(3) ? INTEGER : other.type();
        List<Value> fitting = own.stream().filter(value -> value.type() == type).toList();
        return fitting.isEmpty()
                ? "%s %s %s".formatted(own.get(0).sql(), sign, write.of(INTEGER, others, 0, 0))
                : "%s %s %s".formatted(write.pick(fitting).sql(), sign, other.sql());
    }

    private Item from(List<Value> outer, int levels) {
        if (write.oneIn(10)) {
            // Neither side of a full join may use the outer query.
            Item left = item(List.of(), levels);
            Item right = item(List.of(), levels);
            List<Value> all = both(left.values, right.values);
            return new Item(
                    "%s FULL JOIN %s ON %s = %s%s"
                            .formatted(
                                    left.sql,
                                    right.sql,
                                    left.values.get(0).sql(),
                                    right.values.get(0).sql(),
                                    write.oneIn(2) ? " AND " + write.of(BOOLEAN, all, 1, 0) : ""),
                    all);
        }
        Item from = item(outer, levels);
        for (int joins = random.nextInt(outer.isEmpty() ? 3 : 2); joins > 0; joins--) {
            from = join(from, outer, levels);
        }
        return from;
    }

    private Item join(Item left, List<Value> outer, int levels) {
        String kind = write.pick(List.of("JOIN", "JOIN", "JOIN", "LEFT JOIN", "LEFT JOIN", "RIGHT JOIN"));
        boolean lateral = !kind.startsWith("RIGHT") && write.oneIn(4);
        Item right = !lateral
                ? item(outer, levels)
                : levels > 0 && write.oneIn(2)
                        ? subquery("LATERAL ", both(left.values, outer), levels - 1)
                        : elements(left);
        List<Value> all = both(left.values, right.values);
        String on = lateral && !write.oneIn(3)
                ? "true"
                : write.oneIn(8)
                        ? write.of(BOOLEAN, all, 2, 0)
                        : tie(
                                        right.values,
                                        left.values,
                                        write.pick(List.of("=", "=", "=", "=", ">", "IS NOT DISTINCT FROM")))
                                + (write.oneIn(3)
                                        ? " AND " + write.of(BOOLEAN, both(all, outer), 1, write.oneIn(4) ? levels : 0)
                                        : "");
        return new Item("%s %s %s ON %s".formatted(left.sql, kind, right.sql, on), all);
    }

    private Item elements(Item left) {
        String alias = "u" + aliases++;
        return new Item(
                "unnest(%s) WITH ORDINALITY AS %s (c0, c1)".formatted(write.of(ARRAY, left.values, 1, 0), alias),
                columns(alias, List.of(INTEGER, INTEGER)));
    }

    private Item item(List<Value> outer, int levels) {
        if (!named.isEmpty() && write.oneIn(2)) {
            Named source = write.pick(named);
            String alias = "n" + aliases++;
            return new Item(source.name + " " + alias, columns(alias, source.types));
        } else if (levels > 0 && write.oneIn(3)) {
            return write.oneIn(3)
                    ? framed(subquery("", outer, levels - 1))
                    : write.oneIn(2) ? subquery("", outer, levels - 1) : best(outer, levels - 1);
        }
        return table(write.pick(RandomTables.TABLES.names()));
    }

    private Item table(String name) {
        String alias = "t" + aliases++;
        return new Item(
                name + " " + alias,
                RandomTables.COLUMNS.stream()
                        .map(column -> new Value(alias + "." + column.name(), column.type(), true))
                        .toList());
    }

    private Item subquery(String prefix, List<Value> outer, int levels) {
        List<Type> types = someTypes();
        String alias = "q" + aliases++;
        return new Item("%s(%s) %s".formatted(prefix, query(types, outer, levels), alias), columns(alias, types));
    }

    /** Returns a query with one function with OVER, straight on a table. */
    String framedTable() {
        return "SELECT * FROM " + framed(table(write.pick(RandomTables.TABLES.names()))).sql;
    }

    private Item framed(Item rows) {
        List<Value> all = both(rows.values, List.of(new RandomWindows(random, write, this, rows.values).call()));
        String alias = "o" + aliases++;
        return new Item(
                "(SELECT %s FROM %s) %s"
                        .formatted(list(all.size(), at -> all.get(at).sql() + " AS c" + at), rows.sql, alias),
                columns(alias, all.stream().map(Value::type).toList()));
    }

    /** Ranks by all columns where ties would leave a choice. */
    private Item best(List<Value> outer, int levels) {
        List<Type> types = someTypes();
        String alias = "r" + aliases++;
        String rows = query(types, outer, levels);
        String all = list(types.size(), at -> "c" + at + direction());
        if (write.oneIn(5)) {
            return new Item(
                    "(SELECT DISTINCT ON (c0) * FROM (%s) x ORDER BY %s) %s".formatted(rows, all, alias),
                    columns(alias, types));
        }
        String function = write.pick(List.of("row_number", "rank", "dense_rank"));
        String order =
                "c" + random.nextInt(types.size()) + direction() + (function.equals("row_number") ? ", " + all : "");
        return new Item(
                "(SELECT * FROM (SELECT *, %s() OVER (%sORDER BY %s) AS c%d FROM (%s) x) y WHERE c%4$d %s) %s"
                        .formatted(
                                function,
                                write.oneIn(3) ? "" : "PARTITION BY c" + random.nextInt(types.size()) + " ",
                                order,
                                types.size(),
                                rows,
                                write.pick(List.of("= 1", "<= 2", "< 4", "BETWEEN 2 AND 3")),
                                alias),
                columns(alias, both(types, List.of(INTEGER))));
    }

    String direction() {
        return write.pick(List.of("", " DESC", " NULLS FIRST", " DESC NULLS LAST"));
    }

    private List<Type> someTypes() {
        return both(
                List.of(INTEGER),
                Stream.generate(write::anyType).limit(1 + random.nextInt(3)).toList());
    }

    private static List<Value> columns(String alias, List<Type> types) {
        return IntStream.range(0, types.size())
                .mapToObj(at -> new Value(alias + ".c" + at, types.get(at), true))
                .toList();
    }

    private static String list(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(joining(", "));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
