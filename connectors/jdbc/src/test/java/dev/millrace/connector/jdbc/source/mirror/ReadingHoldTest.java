package dev.millrace.connector.jdbc.source.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadingHoldTest {

    private static final long HOUR_MS = 3_600_000;

    private final ReadingHold<Integer> hold = new ReadingHold<>();

    @Test
    void waits_for_a_long_reading_while_other_tables_change() {
        for (int other = 1; other < 10; other++) {
            assertThat(hold.holds(Set.of(0, other), other * HOUR_MS)).isTrue();
        }
    }

    @Test
    void waits_for_a_quick_series_of_changes() {
        for (int table = 0; table < 10; table++) {
            assertThat(hold.holds(Set.of(table), table)).isTrue();
        }
    }

    @Test
    void gives_up_while_changes_leave_no_gap_and_waits_again_after_one() {
        for (int table = 0; table < ReadingHold.ROUNDS_MAX; table++) {
            hold.holds(Set.of(table), table);
        }

        assertThat(hold.holds(Set.of(7), ReadingHold.PATIENCE_MS)).isFalse();
        assertThat(hold.holds(Set.of(), HOUR_MS)).isFalse();
        assertThat(hold.holds(Set.of(8), HOUR_MS)).isTrue();
    }
}
