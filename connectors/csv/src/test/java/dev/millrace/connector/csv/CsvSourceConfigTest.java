package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvSourceConfigTest {

    @TempDir
    Path folder;

    private List<SourceRecord> read(String text, String... settings) throws IOException {
        Files.writeString(folder.resolve("a.csv"), text);
        var all = settings(settings);
        all.put("input.path", folder.toString());
        try (Run run = new Run(new StoredOffsets(), all)) {
            return run.drain();
        }
    }

    @Test
    void reads_timestamps_without_a_format_in_the_zone_that_is_given() throws IOException {
        assertThat(values(read(
                        "at\n2024-03-01T10:00:00\n",
                        "field.at.type",
                        "timestamp",
                        "parser.timestamp.timezone",
                        "Europe/Berlin")))
                .containsExactly(List.of(Date.from(Instant.parse("2024-03-01T09:00:00Z"))));
    }

    @Test
    void takes_an_empty_column_for_null_unless_it_is_text_or_required() throws IOException {
        List<SourceRecord> records = read(
                "n,at,s\n,,\"\"\n", "field.n.type", "int32", "field.at.type", "timestamp", "field.s.type", "string");
        assertThat(values(records)).containsExactly(asList(null, null, ""));
        assertThat(records.get(0).valueSchema().fields())
                .extracting(field -> field.schema().isOptional())
                .containsExactly(true, true, false);
        assertThatThrownBy(() -> read("n,s\n,x\n", "field.n.type", "int32", "field.n.optional", "false"))
                .hasMessageContaining("column 'n' is empty");
    }

    @Test
    void requires_the_fields_that_are_the_records_key_and_time() {
        assertThatThrownBy(() -> read("n,s\n,x\n", "field.n.type", "int32", "key.fields", "n"))
                .hasMessageContaining("column 'n' is empty");
        assertThatThrownBy(() -> read("at,s\n,x\n", "field.at.type", "timestamp", "timestamp.field", "at"))
                .hasMessageContaining("column 'at' is empty");
    }

    @Test
    void reads_numbers_with_the_separators_that_are_given_for_all_fields_or_for_one() throws IOException {
        assertThat(values(read(
                        "price;rate;swiss\n1.234,56;0,5;1'234.5\n",
                        "csv.separator.char",
                        ";",
                        "csv.decimal.char",
                        ",",
                        "csv.thousands.char",
                        ".",
                        "field.price.type",
                        "decimal(2)",
                        "field.rate.type",
                        "float64",
                        "field.swiss.type",
                        "float64",
                        "field.swiss.decimal",
                        ".",
                        "field.swiss.thousands",
                        "'")))
                .containsExactly(List.of(new BigDecimal("1234.56"), 0.5, 1234.5));
    }

    @Test
    void shows_the_value_that_is_wrong() {
        assertThatThrownBy(() -> read("d\n12d\n", "field.d.type", "float64"))
                .hasMessageContaining("a.csv:2: malformed row at byte 2: column 'd' is no float64: '12d'; correct it");
    }

    @Test
    void names_the_setting_of_a_field_that_is_nearest_to_a_misspelt_one() {
        assertThatThrownBy(() -> new CsvSourceConfig(settings("input.path", "x", "field.at.tpye", "int32")))
                .hasMessageStartingWith("field.at.tpye: unknown")
                .hasMessageEndingWith("the nearest to this one is field.at.type");
    }
}
