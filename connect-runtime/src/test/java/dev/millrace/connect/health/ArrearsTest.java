package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ArrearsTest {
    private Arrears arrears = new Arrears(null);

    private Long sample(long second, long handled, Long waiting) {
        arrears.onSample(handled, waiting, second * 1_000);
        return arrears.behindSinceMs() == null ? null : arrears.behindSinceMs() / 1_000;
    }

    @Test
    void a_backlog_is_as_old_as_its_oldest_noted_records() {
        assertThat(sample(2, 0, 0L)).isNull();
        assertThat(sample(4, 10, 100L)).isEqualTo(2);
        assertThat(sample(6, 60, 150L)).isEqualTo(2);
        assertThat(sample(8, 110, 200L)).isEqualTo(4);
        assertThat(sample(10, 160, 250L)).isEqualTo(4);
        assertThat(sample(12, 500, 0L)).isNull();
    }

    @Test
    void a_task_that_keeps_up_needs_not_reach_a_mark_with_many_empty_offsets() {
        sample(2, 0, 1_000_000L);

        assertThat(sample(4, 100, 5L)).isEqualTo(2);
        assertThat(sample(6, 200, 5L)).isEqualTo(4);
    }

    @Test
    void a_halted_task_keeps_its_time_through_restarts_and_moves() {
        sample(2, 50, 0L);
        assertThat(sample(4, 50, null)).isEqualTo(2);
        arrears.onRestart();
        assertThat(sample(60, 0, null)).isEqualTo(2);

        arrears = new Arrears(arrears.behindSinceMs());

        assertThat(sample(90, 0, 7L)).isEqualTo(2);
        assertThat(sample(92, 7, 0L)).isNull();
    }
}
