package dev.millrace.sql.planner;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Writes layers of views over {@link RandomTables}, as a dbt project has them. They read each other often, and join by few keys, so that
 * they share joins and indexes, and a change reaches a join on several ways. Each has the columns id, part, big and s.
 */
final class RandomProjects {

    private static final List<String> KEYS = List.of("id", "id", "id", "big", "id, part", "s");

    private static final List<String> JOINS = List.of("", "", "LEFT", "LEFT", "RIGHT", "FULL");
    private static final List<String> MEASURES = List.of(
            "count(*)",
            "sum(a.big)",
            "count(a.s) FILTER (WHERE a.part = 0)",
            "count(*) FILTER (WHERE a.s IS NULL)",
            "sum(coalesce(a.big, 1))",
            "sum(a.big::numeric - a.part)");

    private final Random random;
    private final List<String> readable = new ArrayList<>(List.of("keyed", "keyed"));

    RandomProjects(Random random) {
        this.random = random;
        readable.add(pick(List.of("paired", "keyless", "events")));
    }

    /** Returns the views. Those whose names begin with "step" are meant to get no topic. */
    String views() {
        var sql = new StringBuilder();
        for (int left = 4 + random.nextInt(5); left > 0; left--) {
            String name = (left > 1 && random.nextBoolean() ? "step" : "v") + left;
            sql.append("CREATE VIEW %s AS %s;\n".formatted(name, query()));
            readable.add(name);
        }
        return sql.toString();
    }

    private String query() {
        String from = pick(readable);
        return switch (random.nextInt(11)) {
            case 0 -> "SELECT id, part, coalesce(big, 0) + 1 AS big, upper(s) AS s FROM " + from;
            case 1 ->
                "SELECT id, part, big, s FROM %s WHERE %s"
                        .formatted(from, pick(List.of("big > 0", "part = 0", "s IS NOT NULL")));
            case 2 ->
                "SELECT id, count(*) % 2 AS part, sum(big)::bigint AS big, min(s) AS s FROM " + from + " GROUP BY id";
            case 3 -> "SELECT id, part, count(*) AS big, max(s) AS s FROM %s GROUP BY id, part".formatted(from);
            case 5, 6 -> {
                String groups = pick(List.of("b.id, a.part", "a.big, b.part", "a.id + b.id, b.part", "0::int, 1::int"));
                yield "SELECT * FROM (SELECT %s, %s::bigint, min(a.s) FROM %s a %s JOIN %s b ON %s GROUP BY %s) x (id, part, big, s)"
                        .formatted(
                                groups,
                                pick(MEASURES),
                                from,
                                pick(JOINS),
                                pick(readable),
                                condition(),
                                groups.startsWith("0") ? "()" : groups);
            }
            case 4 ->
                "SELECT id, part, big, s FROM %s a WHERE %s EXISTS (SELECT FROM %s b WHERE %s)"
                        .formatted(from, pick(List.of("", "NOT")), pick(readable), condition());
            default ->
                "SELECT %s FROM %s a %s JOIN %s b ON %s"
                        .formatted(
                                Stream.of("id", "part", "big", "s")
                                        .map(column -> pick(List.of("a.", "a.", "b.")) + column)
                                        .collect(joining(", ")),
                                from,
                                pick(JOINS),
                                pick(readable),
                                condition());
        };
    }

    private String condition() {
        String keys = random.nextInt(4) == 0
                ? "a.big = b.id"
                : Stream.of(pick(KEYS).split(", "))
                        .map(key -> "a.%s = b.%1$s".formatted(key))
                        .collect(joining(" AND "));
        return keys + (random.nextInt(5) == 0 ? " AND a.part <= b.part" : "");
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
