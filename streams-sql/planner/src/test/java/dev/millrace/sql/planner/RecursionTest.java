package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecursionTest {
    private static final Tables TABLES = new Tables().with("edges", "id int, a int, b int", true, "id");

    private static QueryDriver reachable(String union) {
        return new QueryDriver(TABLES.plan("WITH RECURSIVE r (n) AS (SELECT 0 " + union
                + " SELECT b FROM r JOIN edges ON a = n) SELECT count(*) FROM r"));
    }

    private static void edge(QueryDriver query, long id, long from, long to) {
        query.put("edges", id, Map.of("id", id, "a", from, "b", to));
    }

    @Test
    void a_cycle_that_is_cut_off_does_not_keep_itself_alive() {
        try (var query = reachable("UNION")) {
            IntStream.rangeClosed(1, 500).forEach(node -> {
                edge(query, node, node - 1, node);
                edge(query, -node, node, node - 1);
            });
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(501L));

            query.delete("edges", 3L);
            query.commit();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(3L));
        }
    }

    @Test
    void a_large_tree_takes_several_commits_and_outlasts_a_crash() {
        try (var query = reachable("UNION ALL")) {
            IntStream.rangeClosed(2, 60_000).forEach(node -> edge(query, node, node / 2, node));
            query.commit();
            edge(query, 1, 0, 1);
            query.commit();
            query.crash();
            query.endInput();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(60_001L));
        }
    }

    @Test
    void a_cycle_with_branches_meets_the_limit_at_once_and_can_be_removed() {
        try (var query = reachable("UNION ALL")) {
            IntStream.rangeClosed(1, 2).forEach(node -> {
                edge(query, node, 0, node);
                edge(query, -node, node, 0);
            });
            query.commit();
            query.delete("edges", -1L);
            query.delete("edges", -2L);
            query.endInput();
            assertThat(query.rows(Tables.RESULT)).containsExactly(List.of(3L));

            edge(query, 3, 2, 2);
            assertThatThrownBy(query::endInput).hasMessageContaining("WITH RECURSIVE r goes beyond 1000 levels");
        }
    }
}
