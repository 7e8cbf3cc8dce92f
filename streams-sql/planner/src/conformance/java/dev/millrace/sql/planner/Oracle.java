package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.expression.TextForms;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** PostgreSQL with the {@link RandomTables} and a clock that the test sets. */
record Oracle(Postgres postgres) {
    static Oracle on(Postgres postgres) throws SQLException {
        postgres.peer.execute(RandomTables.creation());
        postgres.peer.execute(
                "CREATE FUNCTION public.now() RETURNS timestamptz STABLE LANGUAGE sql AS $$ SELECT current_setting('test.now')::timestamptz $$;"
                        + "SET search_path = public, pg_catalog; SET timezone = 'UTC'");
        return new Oracle(postgres);
    }

    /** Moves the clocks of both sides. That of a new query is at 1970. */
    void advance(QueryDriver query, Instant from, Instant to) throws SQLException {
        query.driver.advanceWallClockTime(Duration.between(from, to));
        postgres.peer.execute("SET test.now = '" + to + "'");
    }

    /** Brings both sides to the present rows of the tables. */
    void commit(QueryDriver query, QueryPlan plan, RandomTables tables) throws SQLException {
        query.commit();
        if (plan.nodes().stream().anyMatch(Recursion.class::isInstance)) {
            query.endInput(); // A loop with an aggregate takes a commit for each level.
        }
        postgres.peer.execute(tables.asSql());
    }

    void assertEqual(Table view, List<List<Object>> rows, String sql) throws SQLException {
        IntFunction<SqlType> type = at -> view.columns().get(at).type();
        List<List<String>> own = rows.stream()
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(at -> row.get(at) == null ? null : text(row.get(at), type.apply(at)))
                        .toList())
                .toList();
        assertThat(sorted(own)).as(sql).isEqualTo(sorted(postgres.peer.rows(sql)));
    }

    private static String text(Object value, SqlType type) {
        if (value instanceof BigDecimal number && type.scale() != SqlType.ANY_SCALE) {
            assertThat(number).hasScaleOf(type.scale());
            assertThat(type.precision() == 0 || number.precision() <= type.precision())
                    .as("%s fits %s", number, type)
                    .isTrue();
        }
        return TextForms.write(value, type);
    }

    /** Either database may show any of several equal numbers, such as 1.0 and 1.00, or 0 and -0. */
    private static List<String> sorted(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(text -> text != null && text.matches("-?\\d+\\.\\d+|-0")
                                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                                : text)
                        .toList()
                        .toString())
                .sorted()
                .toList();
    }
}
