package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.sql.translate.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NowTest {
    private static final Tables TABLES =
            new Tables().with("t", "id int, at timestamptz", true, "id").with("clicks", "at timestamptz", false);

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
    void recent_windows_still_close_by_their_grace_period() {
        assertThat(Explanation.of(TABLES.plan(
                        "SELECT window_end, count(*) FROM TUMBLE(TABLE clicks, DESCRIPTOR(at), interval '1 minute') "
                                + "GROUP BY 1 HAVING window_end > now() - interval '1 hour'",
                        0L,
                        1)))
                .contains("bounded by grace");
    }
}
