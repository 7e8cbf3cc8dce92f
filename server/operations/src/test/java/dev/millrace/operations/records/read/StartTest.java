package dev.millrace.operations.records.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class StartTest {

    @Test
    void reads_times_dates_ages_and_milliseconds() {
        assertThat(time("2026-03-01T12:00:00+02:00")).hasToString("2026-03-01T10:00:00Z");
        assertThat(time("2026-03-01 12:00")).hasToString("2026-03-01T11:00:00Z");
        assertThat(time("2026-03-01")).hasToString("2026-02-28T23:00:00Z");
        assertThat(time("90m")).hasToString("2026-05-31T22:30:00Z");
        assertThat(time("1772366400000")).hasToString("2026-03-01T12:00:00Z");
        assertThat(time("1900-01-01")).isEqualTo(Instant.EPOCH);
    }

    @Test
    void refuses_a_number_that_may_be_seconds() {
        assertThatThrownBy(() -> time("1772366400")).hasMessageStartingWith("'1772366400' is no time");
    }

    private static Instant time(String text) {
        return Instant.ofEpochMilli(
                Start.AtTime.parse(text, Instant.parse("2026-06-01T00:00:00Z"), ZoneId.of("Europe/Berlin"))
                        .timeMs());
    }
}
