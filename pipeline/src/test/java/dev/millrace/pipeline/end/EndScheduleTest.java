package dev.millrace.pipeline.end;

import static dev.millrace.pipeline.end.EndSchedule.PAUSE_MS_MAX;
import static dev.millrace.pipeline.end.EndSchedule.QUIET_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.graph.Account;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndScheduleTest {

    private final EndSchedule schedule = new EndSchedule();

    private boolean busy;

    private boolean isDue(long readBySource, long readBySink, long nowMs) {
        return schedule.isDue(
                List.of(
                        new Account(
                                "source", Account.Kind.SOURCE, readBySource, readBySource, 0, 0, List.of(), 0, 0, 0),
                        new Account("sink", Account.Kind.SINK, readBySink, readBySink, 0, 0, List.of(), 0, 0, 0)),
                busy,
                nowMs);
    }

    @Test
    void looks_as_soon_as_no_part_reads() {
        assertThat(isDue(9, 1, 1_000)).isFalse();
        assertThat(isDue(9, 9, 1_020)).isFalse();
        assertThat(isDue(9, 9, 1_040)).isTrue();
        assertThat(isDue(9, 9, 1_060)).isTrue();
    }

    @Test
    void looks_as_soon_as_a_busy_part_is_done() {
        busy = true;
        isDue(9, 9, 1_000);
        assertThat(isDue(9, 9, 1_020)).isFalse();
        busy = false;
        assertThat(isDue(9, 9, 1_040)).isTrue();
    }

    @Test
    void looks_at_the_slowest_pace_while_a_part_stays_busy() {
        busy = true;
        isDue(9, 9, 1_000);
        assertThat(isDue(9, 9, 1_000 + PAUSE_MS_MAX - 1)).isFalse();
        assertThat(isDue(9, 9, 1_000 + PAUSE_MS_MAX)).isTrue();
        assertThat(isDue(9, 9, 1_000 + 2 * PAUSE_MS_MAX - 1)).isFalse();
        assertThat(isDue(9, 9, 1_000 + 2 * PAUSE_MS_MAX)).isTrue();
    }

    @Test
    void looks_less_often_in_a_long_standstill() {
        isDue(9, 9, 1_000);
        assertThat(isDue(9, 9, 60_000)).isTrue();
        assertThat(isDue(9, 9, 60_000 + PAUSE_MS_MAX - 1)).isFalse();
        assertThat(isDue(9, 9, 60_000 + PAUSE_MS_MAX)).isTrue();
    }

    @Test
    void looks_at_the_end_of_the_quiet_time_whatever_the_sinks_have_read_in_it() {
        isDue(9, 1, 1_000);
        isDue(9, 9, 1_020);
        assertThat(isDue(9, 9, 1_000 + QUIET_MS - 1)).isTrue();
        assertThat(schedule.sourcesAreQuiet(1_000 + QUIET_MS - 1)).isFalse();
        assertThat(isDue(9, 9, 1_000 + QUIET_MS)).isTrue();
        assertThat(schedule.sourcesAreQuiet(1_000 + QUIET_MS)).isTrue();
    }

    @Test
    void the_quiet_time_starts_over_after_records_between_two_calls() {
        isDue(9, 9, 1_000);
        isDue(10, 9, 1_000 + QUIET_MS);
        assertThat(schedule.sourcesAreQuiet(1_000 + QUIET_MS)).isFalse();
    }

    @Test
    void the_quiet_time_starts_over_after_a_source_was_busy() {
        isDue(9, 9, 1_000);
        schedule.notYet();
        isDue(9, 9, 1_000 + QUIET_MS);
        assertThat(schedule.sourcesAreQuiet(1_000 + QUIET_MS)).isFalse();
    }

    @Test
    void goes_on_when_the_clock_is_set_back() {
        isDue(9, 9, 900_000);
        isDue(9, 9, 901_000);
        isDue(9, 9, 1_000);
        assertThat(isDue(9, 9, 1_000 + QUIET_MS)).isTrue();
        assertThat(schedule.sourcesAreQuiet(1_000 + QUIET_MS)).isTrue();
    }
}
