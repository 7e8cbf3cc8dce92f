package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.connect.ConnectValues;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as spreadsheets save them, with exact types. */
class SpreadsheetTest {
    @TempDir
    Path folder;

    private final StoredOffsets offsets = new StoredOffsets();
    private final LoggedWarnings warnings = new LoggedWarnings(CsvSourceConnector.class);

    @AfterEach
    void stopListening() {
        warnings.close();
    }

    private List<List<Object>> read(String name, String text, String... more) throws IOException {
        Files.writeString(folder.resolve(name), text);
        Map<String, String> all = settings(more);
        all.putIfAbsent("schema.generation.exact", "true");
        all.putAll(Map.of("input.path", folder.toString(), "schema.generation.enabled", "true"));
        try (Run run = new Run(offsets, all)) {
            List<SourceRecord> records = run.drain();
            records.forEach(offsets::commit);
            return values(records);
        }
    }

    private List<Object> amounts(String name, String cells, String... more) throws IOException {
        return read(name, "id;amount\n1;" + cells.replace("/", "\n1;") + "\n", more).stream()
                .map(row -> row.get(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            12,50/-0,25          | 12.50 -0.25
            3,10/1.007,25        | 3.10 1007.25
            1 007,25/3,10        | 1007.25 3.10
            3.10/1,007.25        | 3.10 1007.25
            1'007.25/3.10        | 1007.25 3.10
            7/1,234/1,234,567    | 7 1234 1234567
            1,234/0,125          | 1.234 0.125
            """)
    void numbers_with_one_reading_are_numbers(String cells, String numbers) throws IOException {
        assertThat(amounts("a.csv", cells))
                .allMatch(Number.class::isInstance)
                .map(Object::toString)
                .containsExactly(numbers.split(" "));
        assertThat(warnings.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,234/2,500",
                "192.168.100.200/10.10.10.101",
                "171 234 567/172 345 678",
                "1.5/2,5",
                "012,50/3,10"
            })
    void other_digits_stay_text(String cells) throws IOException {
        assertThat(amounts("a.csv", cells)).containsExactly((Object[]) cells.split("/"));
    }

    @Test
    void points_before_the_first_comma_separate_thousands() throws IOException {
        assertThat(amounts("a.csv", "1.500/2,5"))
                .map(value -> ConnectValues.toJava(null, value).toString())
                .containsExactly("1500", "2.5");
    }

    @Test
    void later_files_keep_the_format_of_the_first() throws IOException {
        amounts("a.csv", "12,50");
        assertThat(amounts("b.csv", "1,25")).containsExactly(new BigDecimal("1.25"));
    }

    @Test
    void a_column_that_began_as_text_stays_text() throws IOException {
        amounts("a.csv", "12,50", "schema.generation.exact", "false");
        assertThat(amounts("b.csv", "1,25")).containsExactly("1,25");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1/#NUM!/3       | '#NUM!' in .*a.csv:3
            EUR/1,50/2,50   | 'EUR' in .*a.csv:2
            1/2/Total       | 'Total' in .*a.csv:4
            """)
    void an_odd_cell_is_named_with_its_line(String cells, String place) throws IOException {
        assertThat(amounts("a.csv", cells)).containsExactly((Object[]) cells.split("/"));
        assertThat(warnings.lines()).singleElement().asString().containsPattern("'amount' is text because of " + place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Up/1776/Heat/Jaws", "80331/01067/10115"})
    void ordinary_text_causes_no_warning(String cells) throws IOException {
        amounts("a.csv", cells);
        assertThat(warnings.lines()).isEmpty();
    }

    @Test
    void a_blank_after_each_separator_is_no_part_of_a_cell() throws IOException {
        String text = "id, name\n1, Ann\n2, \"Lee, Bo\"\n9,\"Al\"\n";
        assertThat(read("a.csv", text)).containsExactly(List.of(1L, "Ann"), List.of(2L, "Lee, Bo"), List.of(9L, "Al"));
        assertThat(read("a.csv", text + "3, Cy\n")).containsExactly(List.of(3L, "Cy"));
        assertThat(read("b.csv", "id,name\n4, Di\n")).containsExactly(List.of(4L, " Di"));
    }

    @Test
    void a_file_with_commas_does_not_take_the_thousands_of_one_with_semicolons() throws IOException {
        amounts("a.csv", "1.007,25");
        assertThat(read("b.csv", "id,amount\n2,1.250\n")).containsExactly(List.of(2L, "1.250"));
        assertThat(warnings.lines()).singleElement().asString().contains("'amount' stays text");
    }

    @Test
    void numbers_that_may_be_lists_get_a_warning() throws IOException {
        read("a.csv", "tags,ids\n\"1,2\",\"101,102,103\"\n\"3,10\",7\n");
        assertThat(warnings.lines()).hasSize(2).allMatch(line -> line.contains("if its values are lists"));
    }
}
