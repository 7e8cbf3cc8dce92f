package dev.millrace.connector.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The source changes no value without a word. */
class ExactValuesTest {

    @TempDir
    Path folder;

    private final LoggedWarnings warnings = new LoggedWarnings(CsvSourceTask.class);

    @AfterEach
    void close() {
        warnings.close();
    }

    /** Reads two files with this text. */
    private List<SourceRecord> read(String text, String... settings) throws IOException {
        Files.writeString(folder.resolve("a.csv"), text);
        Files.writeString(folder.resolve("b.csv"), text);
        Map<String, String> all = Run.settings(settings);
        all.put("input.path", folder.toString());
        try (Run run = new Run(new StoredOffsets(), all)) {
            return run.drain();
        }
    }

    private static String cell(String text) {
        return "c\n\"" + text.replace("\"", "\"\"") + "\"\n";
    }

    private static String text(SourceRecord record) throws ValueException {
        return ValueText.COMPACT.of(record.valueSchema().field("c").schema(), ((Struct) record.value()).get("c"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytes              | \\x00ff                            | AP8=
            json               | {"a": 1.50}                       | {"a": 1.50}
            [string]           | ["a", null, "b c"]                | ["a",null,"b c"]
            [[float64]]        | [[1.5, "NaN"]]                    | [[1.5,"NaN"]]
            [date]             | ["2024/3/1"]                      | ["2024-03-01"]
            decimal            | 0.333333333333333333333           | 0.333333333333333333333
            float64            | 0.10000000000000001               | 0.1
            float32            | -inf                              | -Infinity
            date               | 2024-03-01 00:00:00               | 2024-03-01
            date               | 2024-03-01Z                       | 2024-03-01
            time(6)            | 10:00:00.000001                   | 10:00:00.000001
            timestamp          | 2024-03-01 10:00:00.123000        | 2024-03-01T10:00:00.123Z
            timestamp(6)       | infinity                          | infinity
            timestamp(9)       | 2024-03-01 10:00:00.123456789+01  | 2024-03-01T09:00:00.123456789Z
            local_timestamp(6) | 2024-03-01 10:00:00.123456        | 2024-03-01T10:00:00.123456
            """)
    void keeps_a_value_that_its_type_holds(String type, String written, String value) throws Exception {
        assertThat(text(read(cell(written), "field.c.type", type, "key.fields", "c")
                        .get(0)))
                .isEqualTo(value);
        assertThat(warnings.lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp | 2024-03-01 10:00:00.123456        | 2024-03-01T10:00:00.123Z | timestamp(6)
            timestamp | 2024-03-01 10:00:00.0000000001    | 2024-03-01T10:00:00Z     | string
            time      | 10:00:00.123456789                | 10:00:00.123             | time(9)
            date      | 2024-03-01 10:00                  | 2024-03-01               | timestamp
            float32   | 16777217                          | 1.6777216E7              | decimal(SCALE)
            float64   | 12345678901234567.89              | 1.2345678901234568E16    | decimal(SCALE)
            """)
    void warns_once_of_a_type_that_cuts_and_refuses_it_for_a_key(
            String type, String written, String value, String exactType) throws Exception {
        assertThat(text(read(cell(written), "field.c.type", type).get(1))).isEqualTo(value);
        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .startsWith("Column 'c' ")
                .endsWith("set field.c.type=" + exactType);

        assertThatThrownBy(() -> read(cell(written), "field.c.type", type, "key.fields", "c"))
                .hasMessageContainingAll("a.csv:2: malformed row", "column 'c' ", "set field.c.type=" + exactType);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytes              | AP8                          | is neither bytes nor
            json               | {a}                          | is no JSON
            [int32]            | [1.5]                        | is no int32
            [timestamp]        | ["2024-03-01 10:00:00.0001"] | has more than 3 digits
            [decimal]          | [1e99999]                    | is no decimal
            float64            | 1e-400                       | is no float64
            time               | 24:00                        | has no time of day
            time(6)            | 10:00:00.0000001             | has more than 6 digits
            timestamp(9)       | 2300-01-01                   | is beyond the range
            local_timestamp(6) | 2024-03-01 10:00+02          | has a time zone
            """)
    void refuses_any_other_change_with_the_column(String type, String written, String reason) {
        assertThatThrownBy(() -> read(cell(written), "field.c.type", type))
                .hasMessageContaining("column 'c' " + reason);
    }

    @Test
    void takes_the_records_time_from_a_field_with_microseconds() throws IOException {
        SourceRecord record = read(
                        cell("1970-01-01 00:00:01.000001"), "field.c.type", "timestamp(6)", "timestamp.field", "c")
                .get(0);

        assertThat(record.timestamp()).isEqualTo(1000);
    }

    @Test
    void warns_of_a_detected_timestamp_that_cuts() throws IOException {
        read(cell("2024-03-01 10:00:00.123456"), "schema.generation.enabled", "true");

        assertThat(warnings.lines()).singleElement().asString().endsWith("set field.c.type=timestamp(6)");
    }

    @Test
    void refuses_a_time_of_day_in_a_column_of_detected_dates() {
        String text = "c\n" + "2024-03-01\n".repeat(10_001) + "2024-03-01 10:00\n";

        assertThatThrownBy(() -> read(text, "schema.generation.enabled", "true"))
                .hasMessageContaining("column 'c' would lose its time of day");
    }

    @Test
    void names_the_setting_for_a_decimal_comma_unless_the_column_is_declared() throws IOException {
        read("id;price;code\n1;1234,50;1,5\n", "schema.generation.enabled", "true", "field.code.type", "string");

        assertThat(warnings.lines())
                .containsExactly("Column 'price' stays text; if its values are numbers, set csv.decimal.char=,");
    }

    @Test
    void names_both_readings_of_points_that_could_separate_thousands_beside_decimal_commas() throws IOException {
        List<SourceRecord> records =
                read("id;c;price;rate\n1;1.500;12,50;0.125\n2;950;7;1.250\n", "schema.generation.enabled", "true");

        assertThat(Run.values(records)).startsWith(List.of(1L, "1.500", "12,50", 0.125), List.of(2L, "950", "7", 1.25));
        assertThat(warnings.lines())
                .containsExactly(
                        "Column 'c' stays text; if its values are numbers, set csv.decimal.char=, and"
                                + " csv.thousands.char=. or csv.decimal.char=.",
                        "Column 'price' stays text; if its values are numbers, set csv.decimal.char=,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            12.50    | csv.skip.lines=0                        | 1.5
            1,234.50 | csv.skip.lines=0                        | 1.5
            12,50    | csv.decimal.char=.                      | 1.5
            12,50    | field.c.type=float64                    | 1.5
            12,50    | csv.decimal.char=, csv.thousands.char=. | 1500
            12,50    | field.c.decimal=, field.c.thousands=.   | 1500
            """)
    void reads_such_points_without_decimal_commas_or_with_settings(String price, String settings, double value)
            throws IOException {
        List<SourceRecord> records =
                read("c;price\n1.500;" + price + "\n", ("schema.generation.enabled=true " + settings).split("[ =]"));

        assertThat(((Struct) records.get(0).value()).get("c"))
                .isInstanceOfSatisfying(
                        Number.class, number -> assertThat(number.doubleValue()).isEqualTo(value));
    }

    @Test
    void warns_of_a_column_that_has_null_beside_empty_text() throws IOException {
        read("id,note,n,other\n1,,,\n2,\"\",\"\",\"a\"\"b\"\n", "field.n.type", "int32");

        assertThat(warnings.lines())
                .singleElement()
                .asString()
                .startsWith("Column 'note' ")
                .endsWith("csv.null.field.indicator=EMPTY_SEPARATORS");
    }
}
