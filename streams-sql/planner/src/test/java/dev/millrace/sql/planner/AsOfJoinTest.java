package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.translate.Explanation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AsOfJoinTest {
    /** More rows make this a measurement. */
    private static final int ROWS = Integer.getInteger("millrace.sql.rows", 1_000);

    private static final Tables TABLES = new Tables()
            .with("orders", "id int, currency int, placed timestamptz", true, "id")
            .with("rates", "currency int, since timestamptz, day date, rate int", true, "currency", "since");

    private static final String LATEST = "SELECT o.id, r.rate FROM orders o LEFT JOIN LATERAL "
            + "(SELECT rate FROM rates r WHERE r.currency = o.currency AND r.since <= o.placed ORDER BY r.since DESC LIMIT 1) r ON true";

    enum Arrival {
        RATES_FIRST,
        ORDERS_FIRST,
        BACKWARDS,
        SHUFFLED
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            rate FROM rates r WHERE r.currency = o.currency AND since <= placed ORDER BY since DESC LIMIT 1         | false
            rate FROM rates WHERE rate > 0 AND placed - interval '1 day' > day ORDER BY day DESC, rate LIMIT 1      | false
            rate FROM rates WHERE since > placed ORDER BY since LIMIT 1                                             | false
            max(since) FROM rates r WHERE r.currency = o.currency AND since < placed                                | false
            rate FROM rates r WHERE r.currency = o.currency % 2 AND since <= placed ORDER BY since DESC LIMIT 1     | false
            rate * 2 FROM rates WHERE since <= placed ORDER BY since DESC LIMIT 1                                   | false
            rate FROM rates WHERE 100 / rate > 1 AND since <= placed ORDER BY since DESC LIMIT 1                    | true
            rate FROM rates WHERE day <= placed::date ORDER BY day DESC NULLS LAST LIMIT 1                          | false
            rate FROM rates WHERE since::date <= placed::date ORDER BY since DESC LIMIT 1                           | false
            rate FROM rates WHERE since <= placed ORDER BY since LIMIT 1                                            | true
            rate FROM rates WHERE since <= placed ORDER BY since DESC LIMIT 1 OFFSET 1                              | true
            rate FROM rates WHERE since <= placed AND rate <> o.id ORDER BY since DESC LIMIT 1                      | true
            rate FROM rates WHERE rate <= 100 / o.id ORDER BY rate DESC LIMIT 1                                     | true
            """)
    void the_nearest_row_is_joined_by_a_key(String subquery, boolean comparesPairs) {
        for (String form : List.of(
                "SELECT id, (SELECT %s) FROM orders o",
                "SELECT * FROM orders o, LATERAL (SELECT %s) r",
                "SELECT * FROM orders o LEFT JOIN LATERAL (SELECT %s) r ON true")) {
            QueryPlan plan = TABLES.plan(form.formatted(subquery));

            assertThat(plan.nodes().stream()
                            .anyMatch(node -> node instanceof Join join
                                    && join.condition() != null
                                    && join.kind() == Join.Kind.INNER))
                    .as(form)
                    .isEqualTo(comparesPairs);
            assertThat(Explanation.of(plan).contains("every row of the other input"))
                    .as(form)
                    .isEqualTo(comparesPairs);
        }
    }

    @Test
    void explain_marks_a_condition_on_the_pairs_of_a_key() {
        String note = "the condition is tested for all pairs of rows with equal keys";

        assertThat(Explanation.of(TABLES.plan(LATEST))).doesNotContain(note);
        assertThat(Explanation.of(TABLES.plan(LATEST.replace("LIMIT 1", "LIMIT 2"))))
                .contains(note);
        assertThat(Explanation.of(
                        TABLES.plan("SELECT o.id FROM orders o JOIN rates r ON o.id = r.rate AND r.since <= o.placed")))
                .doesNotContain(note);
    }

    @Test
    void the_result_has_the_key_of_the_orders() {
        assertThat(TABLES.plan(LATEST).views().getFirst().result().key()).containsExactly("id");
    }

    @ParameterizedTest
    @EnumSource
    void each_order_gets_its_rate_in_any_order_of_arrival(Arrival arrival) {
        try (var query = new QueryDriver(TABLES.plan(LATEST))) {
            List<Runnable> orders = new ArrayList<>();
            List<Runnable> rates = new ArrayList<>();
            for (long row = 0; row < ROWS; row++) {
                long id = row;
                Instant time = Instant.ofEpochSecond(id * 60);
                orders.add(() ->
                        query.put("orders", id, Map.of("id", id, "currency", id % 2, "placed", time.plusSeconds(30))));
                rates.add(() -> query.put("rates", id, Map.of("currency", id % 2, "since", time, "rate", id)));
            }
            List<Runnable> all = new ArrayList<>(arrival == Arrival.ORDERS_FIRST ? orders : rates);
            all.addAll(arrival == Arrival.ORDERS_FIRST ? rates : orders);
            if (arrival == Arrival.SHUFFLED) {
                Collections.shuffle(all, new Random(1));
            }
            int count = 0;
            for (Runnable put : arrival == Arrival.BACKWARDS ? all.reversed() : all) {
                put.run();
                if (++count % (ROWS / 10) == 0) {
                    query.commit();
                }
            }
            query.endInput();

            assertThat(query.rows(Tables.RESULT))
                    .hasSize(ROWS)
                    .allMatch(row -> row.get(0).equals(row.get(1)));
        }
    }
}
