package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.QueryPlan;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** In a large commit, new keys leave the memory before its end. */
class LargeCommitTest {

    private static final int DISTINCT_ROWS = 1_500;

    @Test
    void a_join_counts_the_copies_of_rows_that_have_left_the_memory() {
        QueryPlan plan = new Tables()
                .with("orders", "customer bigint, amount bigint", false)
                .with("customers", "id bigint, name text", true, "id")
                .plan("SELECT amount, name FROM orders JOIN customers ON id = customer");
        try (var driver = new QueryDriver(plan, Map.of(), 1)) {
            driver.put("customers", 1L, Map.of("id", 1L, "name", "before"));
            for (long order = 0; order < 2 * DISTINCT_ROWS; order++) {
                driver.put("orders", order, Map.of("customer", 1L, "amount", order % DISTINCT_ROWS));
            }
            driver.commit();
            driver.crash();
            driver.put("customers", 1L, Map.of("id", 1L, "name", "after"));
            driver.commit();

            assertThat(driver.rows(Tables.RESULT))
                    .hasSize(2 * DISTINCT_ROWS)
                    .allMatch(row -> row.get(1).equals("after"));
        }
    }
}
