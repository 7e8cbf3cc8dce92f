package dev.millrace.connector.csv.source.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeFormatTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static Instant iso(String text, ZoneId zone) throws MalformedRowException {
        return Instant.ofEpochMilli(TimeFormat.of("iso-8601", zone).epochMs(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2024-03-01 10:00:00                      | 2024-03-01T10:00:00Z
            2024-03-01 10:00                         | 2024-03-01T10:00:00Z
            2024-03-01T10:00:00+0200                 | 2024-03-01T08:00:00Z
            2024-03-01 10:00:00+02                   | 2024-03-01T08:00:00Z
            2024-03-01 10:00:00.123456 +02:00        | 2024-03-01T08:00:00.123Z
            2024-03-01 10:00:00Z                     | 2024-03-01T10:00:00Z
            2024-03-01 10:00:00 UTC                  | 2024-03-01T10:00:00Z
            2024-03-01T10:00:00,5                    | 2024-03-01T10:00:00.500Z
            2024-03-01                               | 2024-03-01T00:00:00Z
            2024-03-01T24:00:00                      | 2024-03-02T00:00:00Z
            20240301T100000Z                         | 2024-03-01T10:00:00Z
            2024/03/01 10:00                         | 2024-03-01T10:00:00Z
            2024/3/1                                 | 2024-03-01T00:00:00Z
            20240301                                 | 2024-03-01T00:00:00Z
            2024-03-01T10:00:00+01:00[Europe/Berlin] | 2024-03-01T09:00:00Z
            2024-10-27T02:30:00+01:00[Europe/Berlin] | 2024-10-27T01:30:00Z
            """)
    void reads_iso_8601_as_databases_and_spreadsheets_write_it(String text, String moment)
            throws MalformedRowException {
        assertThat(iso(text, ZoneOffset.UTC)).isEqualTo(Instant.parse(moment));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01/02/2024",
                "2024-02-30",
                "2024-03-01T25:00",
                "2024-03-01T24:00:01",
                "2024-0301",
                "2024-3-1",
                "2024/03-01",
                "10:00"
            })
    void refuses_other_texts_and_names_the_setting_that_reads_them(String text) {
        assertThatThrownBy(() -> iso(text, ZoneOffset.UTC))
                .isInstanceOf(MalformedRowException.class)
                .hasMessageContaining("is no time as iso-8601; the field's format can be set");
    }

    @Test
    void refuses_a_local_time_that_the_clocks_skip() throws MalformedRowException {
        assertThatThrownBy(() -> iso("2024-03-31T02:30:00", BERLIN))
                .hasMessage("is a time that the clocks of Europe/Berlin skip");
        assertThat(iso("2024-03-31T03:30:00", BERLIN)).isEqualTo(Instant.parse("2024-03-31T01:30:00Z"));
        assertThat(iso("2024-03-31T02:30:00Z", BERLIN)).isEqualTo(Instant.parse("2024-03-31T02:30:00Z"));
    }

    @Test
    void keeps_the_day_that_is_written() throws MalformedRowException {
        assertThat(TimeFormat.of("iso-8601", BERLIN).epochDay("2024-03-01T23:00:00-05:00"))
                .isEqualTo(LocalDate.of(2024, 3, 1).toEpochDay());
        assertThat(TimeFormat.of("yyyy-MM-dd HH:mm XXX", BERLIN).epochDay("2024-03-01 00:30 +09:00"))
                .isEqualTo(LocalDate.of(2024, 3, 1).toEpochDay());
    }

    @Test
    void finds_no_time_in_ids_that_were_counted_one_by_one() throws MalformedRowException {
        TimeFormat snowflake = TimeFormat.of("snowflake", ZoneOffset.UTC);
        assertThatThrownBy(() -> snowflake.epochMs("20")).hasMessage("is no time as snowflake");
        assertThatThrownBy(() -> snowflake.epochMs("1234567890")).hasMessage("is no time as snowflake");
        assertThat(snowflake.epochMs("29700859247")).isEqualTo(1288834981738L);
    }
}
