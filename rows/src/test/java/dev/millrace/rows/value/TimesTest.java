package dev.millrace.rows.value;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2024-03-01                             | 2024-02-29T23:00:00Z
            2024-03-01 10:00                       | 2024-03-01T09:00:00Z
            2024-03-01t10:00:00z                   | 2024-03-01T10:00:00Z
            2024-03-01 10:00:00.123456+02          | 2024-03-01T08:00:00.123456Z
            2024-03-01 10:00:00,5 -0330            | 2024-03-01T13:30:00.500Z
            2024-03-01T10:00:00.1234567890 UTC     | 2024-03-01T10:00:00.123456789Z
            2024-07-01 10:00:00 America/New_York   | 2024-07-01T14:00:00Z
            1890-01-01 00:00:00+00:53:28           | 1889-12-31T23:06:32Z
            2024-10-27 02:30:00                    | 2024-10-27T00:30:00Z
            -0043-03-15T12:00Z                     | -0043-03-15T12:00:00Z
            294276-12-31 23:59:59Z                 | +294276-12-31T23:59:59Z
            """)
    void text_is_read_in_its_own_zone_or_the_given_one(String text, Instant moment) throws ValueException {
        assertThat(Times.toInstant(text, BERLIN)).isEqualTo(moment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2023-02-30                      | is a day that does not exist
            2023-04-31 10:00:00             | is a day that does not exist
            0000-00-00                      | is a day that does not exist
            2024-03-01 24:00:00             | has no time of day
            2016-12-31 23:59:60Z            | has no time of day
            2024-03-01 10:00:00.1234567891  | has more than 9 digits
            2024-03-01 10:00:00+19:00       | has a time zone that does not exist
            2024-03-01 10:00:00 Mars/Crater | has a time zone that does not exist
            2024-03-31 02:30:00             | the clocks of Europe/Berlin skip
            2024-03-01 10:00:00 CET         | is no timestamp
            10:00:00                        | is a time of day without a date
            now                             | is no timestamp
            """)
    void a_moment_that_does_not_exist_is_refused(String text, String reason) {
        assertThatThrownBy(() -> Times.toInstant(text, BERLIN)).hasMessageContaining(reason);
    }

    @Test
    void a_date_takes_midnight_only() throws ValueException {
        assertThat(Times.toDate("2024-03-01T00:00:00+02:00", UTC)).hasToString("2024-03-01");
        assertThat(Times.toDate(Instant.parse("2024-02-29T23:00:00Z"), BERLIN)).hasToString("2024-03-01");
        assertThatThrownBy(() -> Times.toDate("2024-03-01T00:30:00+02:00", UTC))
                .hasMessageContaining("has a time of day");
    }

    @Test
    void a_local_timestamp_stays_in_any_zone() throws ValueException {
        assertThat(Times.toLocalTimestamp("2024-03-31 02:30:00", BERLIN)).hasToString("2024-03-31T02:30");
        assertThat(Times.toLocalTimestamp("2024-03-01 10:00:00Z", BERLIN)).hasToString("2024-03-01T11:00");
    }

    @Test
    void a_time_of_day_changes_its_offset_only_to_a_fixed_one() throws ValueException {
        assertThat(Times.toTime("10:00+02:00", UTC)).isEqualTo(LocalTime.of(8, 0));
        assertThatThrownBy(() -> Times.toTime("10:00+02:00", BERLIN)).hasMessageContaining("has no date");
        assertThatThrownBy(() -> Times.toTime("2024-03-01 10:00", UTC)).hasMessageContaining("has a date");
    }

    @Test
    void a_fraction_needs_its_digits() throws ValueException {
        Times.requireFractionDigits(123_000_000, 3);
        assertThatThrownBy(() -> Times.requireFractionDigits(100_000, 3)).hasMessageContaining("more than 3 digits");
        assertThatThrownBy(() -> Times.requireFractionDigits(700_000_000, 0)).hasMessageContaining("a fraction");
    }
}
