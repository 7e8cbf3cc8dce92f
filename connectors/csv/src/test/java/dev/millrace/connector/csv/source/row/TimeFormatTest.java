package dev.millrace.connector.csv.source.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeFormatTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static Object value(String type, String format, ZoneId zone, String text) throws MalformedRowException {
        FieldType parsed = FieldType.of(type, TimeFormat.of(format, zone), NumberSymbols.PLAIN);
        Object value = parsed.value(parsed.schema(false), text);
        return value instanceof Inexact inexact ? inexact.value() : value;
    }

    private static Instant iso(String text, ZoneId zone) throws MalformedRowException {
        return Instant.ofEpochMilli((Long) value("int64", "iso-8601", zone, text));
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
        assertThat(value("date", "iso-8601", BERLIN, "2024-03-01T23:00:00-05:00"))
                .isEqualTo(Date.from(Instant.parse("2024-03-01T00:00:00Z")));
        assertThat(value("date", "yyyy-MM-dd HH:mm XXX", BERLIN, "2024-03-01 00:30 +09:00"))
                .isEqualTo(Date.from(Instant.parse("2024-03-01T00:00:00Z")));
    }

    @Test
    void finds_no_time_in_ids_that_were_counted_one_by_one() throws MalformedRowException {
        assertThatThrownBy(() -> value("int64", "snowflake", BERLIN, "20")).hasMessage("is no time as snowflake");
        assertThatThrownBy(() -> value("int64", "snowflake", BERLIN, "1234567890"))
                .hasMessage("is no time as snowflake");
        assertThat(value("int64", "snowflake", BERLIN, "29700859247")).isEqualTo(1288834981738L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dd.MM.yyyy          | 30.02.2024          | is no time as dd.MM.yyyy
            dd.MM.yyyy HH:mm    | 01.03.2024 24:00    | is no time as dd.MM.yyyy HH:mm
            dd.MM.yyyy HH:mm    | 31.03.2024 02:30    | the clocks of Europe/Berlin skip
            yyyy-MM-dd hh:mm:ss | 2024-03-01 10:15:00 | hh counts 12 hours
            yyyy-MM-dd kk:ss    | 2024-03-01 10:15    | is no time as
            epoch-s             | 9999999999999999    | beyond the range
            """)
    void refuses_what_a_pattern_would_change(String format, String text, String reason) {
        assertThatThrownBy(() -> value("timestamp", format, BERLIN, text)).hasMessageContaining(reason);
    }

    @Test
    void reads_a_pattern_that_ends_at_the_hour() throws MalformedRowException {
        assertThat(value("int64", "yyyy-MM-dd HH", ZoneOffset.UTC, "1970-01-01 01"))
                .isEqualTo(3_600_000L);
    }
}
