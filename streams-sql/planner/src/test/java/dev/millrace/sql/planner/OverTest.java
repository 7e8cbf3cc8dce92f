package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.translate.Explanation;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OverTest {
    private static final Tables TABLES = new Tables().with("t", "id int, amount int", true, "id");

    private final TreeMap<Long, Long> amounts = new TreeMap<>();

    private static QueryPlan plan(String calls) {
        return TABLES.plan("CREATE VIEW v AS SELECT id, " + calls + " FROM t", null, 1);
    }

    private void put(QueryDriver query, long id, long amount) {
        amounts.put(id, amount);
        query.put("t", id, Map.of("id", id, "amount", amount));
    }

    private Set<List<Object>> totals() {
        Set<List<Object>> rows = new HashSet<>();
        long all = amounts.values().stream().mapToLong(Long::longValue).sum();
        long before = 0;
        for (Map.Entry<Long, Long> row : amounts.entrySet()) {
            rows.add(List.of(row.getKey(), before + row.getValue(), all - before));
            before += row.getValue();
        }
        return rows;
    }

    @Test
    void a_change_that_reaches_many_rows_takes_several_commits_and_outlasts_a_crash() {
        try (var query = new QueryDriver(
                plan(
                        "sum(amount) OVER (ORDER BY id), sum(amount) OVER (ORDER BY id ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING)"))) {
            LongStream.range(0, 30_000).forEach(id -> put(query, id, 1));
            query.commit();
            query.crash();

            put(query, 15_000, 7);
            put(query, 29_000, -2);
            query.commit();
            assertThat(query.rows("v")).hasSize(30_000);
            assertThat(totals().containsAll(query.rows("v"))).as("is done").isFalse();

            query.crash();
            query.commit();
            query.commit();
            assertThat(totals().equals(Set.copyOf(query.rows("v"))))
                    .as("is done")
                    .isTrue();
        }
    }

    @Test
    void a_median_and_ranks_follow_a_table_that_grows_and_shrinks() {
        var random = new Random(1);
        try (var query = new QueryDriver(TABLES.plan(
                "CREATE VIEW v AS SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY amount) FROM t;"
                        + "CREATE VIEW r AS SELECT max(n) FROM (SELECT row_number() OVER (ORDER BY amount) AS n FROM t) x",
                null,
                1))) {
            for (int size : List.of(3_000, 1_000, 1, 2_000, 0, 100)) {
                while (amounts.size() < size) {
                    put(query, amounts.size(), random.nextInt(60));
                }
                while (amounts.size() > size) {
                    query.delete("t", amounts.pollLastEntry().getKey());
                }
                query.commit();
                query.crash();

                Long median = amounts.values().stream()
                        .sorted()
                        .skip((size - 1) / 2)
                        .findFirst()
                        .orElse(null);
                assertThat(query.rows("v")).containsExactly(Collections.singletonList(median));
                assertThat(query.rows("r"))
                        .containsExactly(Collections.singletonList(size == 0 ? null : Long.valueOf(size)));
            }
        }
    }

    @Test
    void explain_names_the_steps_that_can_be_expensive() {
        assertThat(Explanation.of(plan("rank() OVER (ORDER BY amount)")))
                .contains("can be expensive: a change may reach all later rows");
        assertThat(Explanation.of(plan("lag(amount) OVER (ORDER BY id)")))
                .contains("lag of amount OVER (ORDER BY id)")
                .doesNotContain("expensive");
    }
}
