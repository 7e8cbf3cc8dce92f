package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ManyViewsTest {
    private final Tables tables = new Tables().with("sales", "id int, shop int, cents int", true, "id");

    private static String views(int count) {
        return IntStream.range(0, count)
                .mapToObj(number ->
                        "CREATE VIEW over_%d AS SELECT shop, count(*) FROM sales WHERE cents > %d GROUP BY shop;"
                                .formatted(number, number))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void a_job_with_500_views_has_a_small_stored_plan_and_continues_after_a_crash() {
        QueryPlan plan = tables.plan(views(500));

        assertThat(PlanJson.write(plan).length()).isLessThan(100_000);
        try (var query = new QueryDriver(plan)) {
            query.put("sales", 1L, Map.of("id", 1L, "shop", 7L, "cents", 250L));
            query.commit();
            query.crash();
            query.put("sales", 2L, Map.of("id", 2L, "shop", 7L, "cents", 900L));
            query.endInput();

            assertThat(query.rows("over_0")).containsExactly(List.of(7L, 2L));
            assertThat(query.rows("over_499")).containsExactly(List.of(7L, 1L));
        }
    }

    @Test
    void a_job_with_more_than_1000_views_is_refused() {
        assertThatThrownBy(() -> tables.plan(views(5_000))).hasMessageContaining("a job has at most 1000 views");
    }
}
