package dev.millrace.sql.planner;

import static dev.millrace.sql.planner.RandomExpressions.Type.ARRAY;
import static dev.millrace.sql.planner.RandomExpressions.Type.BOOLEAN;
import static dev.millrace.sql.planner.RandomExpressions.Type.INTEGER;
import static java.util.stream.Collectors.joining;

import dev.millrace.sql.planner.RandomExpressions.Type;
import dev.millrace.sql.planner.RandomExpressions.Value;
import java.util.List;
import java.util.Random;

/** Writes random calls with OVER. A call whose answer would depend on the order of ties is ordered by all columns. */
record RandomWindows(Random random, RandomExpressions write, RandomQueries queries, List<Value> columns) {

    Value call() {
        Value column = write.pick(columns);
        String x = column.sql();
        return switch (random.nextInt(9)) {
            case 0 -> over(write.pick(List.of("rank()", "dense_rank()")), INTEGER, false);
            case 1 -> over(write.pick(List.of("percent_rank()", "cume_dist()")), Type.FLOAT, false);
            case 2 -> over(write.pick(List.of("row_number()", "ntile(3)", "ntile(20)")), INTEGER, true);
            case 3 ->
                over(
                        write.pick(List.of("lag", "lead"))
                                + write.pick(List.of("(%s)", "(%s, 0)", "(%s, -3)", "(%s, 2, %1$s)"))
                                        .formatted(x),
                        column.type(),
                        true);
            case 4, 5 ->
                over(
                        write.pick(List.of("first_value(%s)", "last_value(%s)", "nth_value(%s, 3)"))
                                .formatted(x),
                        column.type(),
                        true);
            default -> aggregate(column);
        };
    }

    private Value aggregate(Value column) {
        String function = write.pick(
                switch (column.type()) {
                    case INTEGER -> List.of("sum(%s::int)", "min(%s)", "count(*)", "array_agg(%s::int)");
                    case NUMERIC -> List.of("sum(%s)", "max(%s)", "count(%s)");
                    case BOOLEAN -> List.of("bool_and(%s)", "bool_or(%s)");
                    case TEXT -> List.of("string_agg(%s, '-')", "min(%s)");
                    default -> List.of("min(%s)", "max(%s)", "count(%s)");
                });
        Type type = function.startsWith("count") ? INTEGER : function.startsWith("array") ? ARRAY : column.type();
        String filter = write.oneIn(4) ? " FILTER (WHERE " + write.of(BOOLEAN, columns, 1, 0) + ")" : "";
        return over(function.formatted(column.sql()) + filter, type, function.contains("_agg") || write.oneIn(3));
    }

    private Value over(String function, Type type, boolean isByAll) {
        Value by = write.pick(columns);
        String order = by.sql()
                + queries.direction()
                + (isByAll ? columns.stream().map(column -> ", " + column.sql()).collect(joining()) : "");
        String partition =
                write.oneIn(2) ? "" : "PARTITION BY " + write.pick(columns).sql() + " ";
        return new Value(
                "%s OVER (%sORDER BY %s%s)"
                        .formatted(function, partition, order, write.oneIn(4) ? "" : frame(by, isByAll)),
                type,
                false);
    }

    private String frame(Value by, boolean isByAll) {
        boolean hasRange = List.of(INTEGER, Type.NUMERIC, Type.FLOAT, Type.DATE).contains(by.type());
        String unit = write.oneIn(3) ? "GROUPS" : isByAll ? "ROWS" : hasRange ? "RANGE" : "GROUPS";
        List<String> offsets = unit.equals("RANGE") && by.type() == Type.DATE
                ? List.of("interval '1 day'", "'1 month'", "'0 days'::interval")
                : List.of("0", "1", "1", "2", "5");
        List<String> bounds =
                List.of("UNBOUNDED PRECEDING", "%s PRECEDING", "CURRENT ROW", "%s FOLLOWING", "UNBOUNDED FOLLOWING");
        int start = random.nextInt(4);
        int end = random.nextInt(Math.max(1, start), 5);
        // In a frame without the current row, PostgreSQL's last_value with EXCLUDE TIES contradicts its own aggregates.
        String ties = start % 2 == 0 && end % 2 == 0 ? "TIES" : "GROUP";
        return " %s BETWEEN %s AND %s%s"
                .formatted(
                        unit,
                        bounds.get(start).formatted(write.pick(offsets)),
                        bounds.get(end).formatted(write.pick(offsets)),
                        write.oneIn(5)
                                ? " EXCLUDE " + write.pick(List.of("CURRENT ROW", "GROUP", ties, "NO OTHERS"))
                                : "");
    }
}
