package dev.millrace.pipeline.job;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;

class LostTablesTest {
    private static final Set<String> LOST = Set.of("shop.orders");

    private final LostTables tables = new LostTables();

    @Test
    void a_table_may_be_away_for_a_moment_again_and_again() {
        tables.onLook(Set.of(), 0);
        tables.onLook(LOST, 1_000);
        tables.onLook(LOST, 10_000);
        tables.onLook(Set.of(), 10_500);
        tables.onLook(LOST, 11_000);
        tables.onLook(LOST, 20_000);

        assertThatThrownBy(() -> tables.onLook(LOST, 21_000)).hasMessageContaining("table shop.orders");
    }

    @Test
    void a_restarted_job_fails_again_soon() {
        tables.onLook(LOST, 0);

        assertThatThrownBy(() -> tables.onLook(LOST, LostTables.START_GRACE_MS)).hasMessageContaining("restore");
    }
}
