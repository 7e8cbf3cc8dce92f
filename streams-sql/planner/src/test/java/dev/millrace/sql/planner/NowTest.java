package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.translate.Explanation;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.TimedColumn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NowTest {
    private static final Tables TABLES = new Tables()
            .with("t", "id int, at timestamptz, took interval", true, "id")
            .with("clicks", "at timestamptz", false);

    private static final String RECENT = "SELECT count(*) FROM t WHERE at > now() - interval '1 day'";

    private static void put(QueryDriver query, long id, long atMs) {
        query.put("t", id, Map.of("id", id, "at", Instant.ofEpochMilli(atMs)));
    }

    @Test
    void a_row_leaves_when_its_time_has_passed_and_returns_with_a_later_one() {
        try (var query = new QueryDriver(TABLES.plan(RECENT))) {
            put(query, 1, 5_000);
            put(query, 2, 5_001);
            query.commit();
            query.crash();
            query.driver.advanceWallClockTime(Duration.ofDays(1).plusSeconds(5));
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(1L));

            put(query, 1, 6_000);
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(2L));
        }
    }

    @Test
    void many_rows_leave_in_several_commits_while_others_change() {
        try (var query = new QueryDriver(TABLES.plan(RECENT))) {
            IntStream.rangeClosed(1, 50_000).forEach(id -> put(query, id, id));
            query.commit();
            query.driver.advanceWallClockTime(Duration.ofDays(1).plusSeconds(49));
            query.commit();
            assertThat((Long) query.rows(Tables.RESULT).get(0).get(0)).isBetween(1_001L, 49_999L);

            query.crash();
            query.delete("t", 7L);
            query.delete("t", 48_000L);
            query.delete("t", 50_000L);
            put(query, 8, 48_500);
            query.endInput();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(999L));
        }
    }

    @Test
    void a_value_that_fails_is_a_bad_row_and_not_a_null() {
        try (var query = new QueryDriver(TABLES.plan("SELECT id FROM t WHERE to_timestamp(1 / id) > now()"))) {
            put(query, 0, 0);
            assertThatThrownBy(query::endInput).hasMessageContaining("zero");
        }
    }

    @Test
    void explain_says_what_the_time_bounds_and_what_it_costs() {
        assertThat(Explanation.of(TABLES.plan("SELECT at FROM clicks WHERE at > now() - interval '1 hour'")))
                .contains("keeps each row until its time has passed")
                .doesNotContain("without a bound");
        assertThat(Explanation.of(TABLES.plan("SELECT current_date, age(at) FROM clicks")))
                .contains("each new value reaches all rows");
    }

    @Test
    void rows_that_will_change_again_keep_their_place_through_a_sweep_of_several_commits() {
        try (var query = new QueryDriver(TABLES.plan("SELECT count(id) FROM t WHERE coalesce(at, now()) = now()"))) {
            IntStream.rangeClosed(1, 42_000).forEach(id -> put(query, id, 60_000));
            query.commit();
            query.driver.advanceWallClockTime(Duration.ofMinutes(1));
            query.commit();
            assertThat((Long) query.rows(Tables.RESULT).get(0).get(0)).isBetween(1L, 41_000L);

            query.crash();
            query.delete("t", 7L);
            query.delete("t", 41_500L);
            query.endInput();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(41_998L));

            query.driver.advanceWallClockTime(Duration.ofSeconds(1));
            query.endInput();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(0L));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT id, coalesce(at, now()) FROM t                         | 1
            SELECT id, CASE WHEN id > 1 THEN now() END FROM t             | 2
            SELECT id, now() FROM t                                       | 3
            SELECT id FROM t WHERE extract(day FROM now() - at) > 30      | 1
            SELECT id FROM t WHERE now() <= coalesce(at, now())           | 1
            """)
    void only_rows_that_can_still_change_are_stored(String sql, int stored) {
        QueryPlan plan = TABLES.plan(sql);
        TimedColumn column = QueryTopology.of(plan, QueryDriver.STORED).plan().subTopologies().stream()
                .flatMap(sub -> sub.nodes().stream())
                .map(PlanNode::step)
                .filter(RelationStep.Timed.class::isInstance)
                .map(step -> ((RelationStep.Timed) step).column())
                .findFirst()
                .orElseThrow();
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        Object present = column.present().at(now.toEpochMilli(), now.toEpochMilli());

        assertThat(Stream.of(new Object[] {1L, Instant.EPOCH}, new Object[] {2L, now}, new Object[] {3L, null}))
                .filteredOn(row -> column.cell().apply(row, present).order() != null)
                .hasSize(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT id FROM t WHERE extract(day FROM now() - at) > 30                          | false
            SELECT id FROM t WHERE date_part('day', now() - at) > 30                          | false
            SELECT id FROM t WHERE extract(epoch FROM now() - at) / 3600 > 24                 | false
            SELECT id FROM t WHERE age(now(), at) < interval '30 days'                        | false
            SELECT id FROM t WHERE now() - at < interval '1 month'                            | false
            SELECT id FROM t WHERE now() - at > took                                          | false
            SELECT id FROM t WHERE now() BETWEEN at AND coalesce(at + took, now())            | false
            SELECT id FROM t WHERE coalesce(at, now()) > now() - interval '1 day'             | false
            SELECT t.id FROM t JOIN t r ON r.id = t.id AND now() - t.at > r.id * interval '1 hour' | false
            SELECT CASE WHEN extract(day FROM now() - at) > 30 THEN 'old' END FROM t          | false
            SELECT current_date, date_trunc('hour', now()) FROM t                             | false
            SELECT now(), count(*) FROM t                                                     | true
            SELECT CASE WHEN at < now() THEN now() - at END FROM t                            | true
            SELECT id FROM t WHERE extract(hour FROM now() - at) > 3                          | true
            SELECT id FROM t WHERE abs(extract(epoch FROM now() - at)) > 3                    | true
            SELECT id FROM t WHERE least(at, now()) > now() - interval '1 day'                | true
            SELECT t.id FROM t LEFT JOIN t r ON now() - t.at > r.id * interval '1 hour'       | true
            """)
    void explain_names_a_view_if_it_uses_the_tick(String sql, boolean ticks) {
        String text = Explanation.of(TABLES.plan(sql));

        assertThat(text.endsWith("Each tick of now() rewrites result")).as(text).isEqualTo(ticks);
    }

    @Test
    void explain_also_names_the_views_that_read_such_a_view() {
        assertThat(
                        Explanation.of(
                                TABLES.plan(
                                        "CREATE VIEW a AS SELECT now() - at AS age FROM t; CREATE VIEW b AS TABLE t; CREATE VIEW c AS SELECT max(age) FROM a")))
                .endsWith("rewrites a, c");
    }

    @Test
    void recent_windows_still_close_by_their_grace_period() {
        assertThat(Explanation.of(TABLES.plan(
                        "SELECT window_end, count(*) FROM TUMBLE(TABLE clicks, DESCRIPTOR(at), interval '1 minute') "
                                + "GROUP BY 1 HAVING window_end > now() - interval '1 hour'",
                        0L,
                        1)))
                .contains("bounded by grace");
    }
}
