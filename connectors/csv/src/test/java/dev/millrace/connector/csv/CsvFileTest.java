package dev.millrace.connector.csv;

import static dev.millrace.connector.csv.Run.settings;
import static dev.millrace.connector.csv.Run.values;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.source.offset.FilePosition;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as spreadsheets, databases and people write them, read with no more settings than they need. */
class CsvFileTest {

    @TempDir
    Path folder;

    private final StoredOffsets offsets = new StoredOffsets();

    private Path write(String text, Charset charset) throws IOException {
        return Files.write(folder.resolve("a.csv"), text.getBytes(charset));
    }

    private List<SourceRecord> read(String text, String... more) throws IOException {
        return read(write(text, UTF_8), more);
    }

    private List<SourceRecord> read(Path file, String... more) {
        Map<String, String> all = settings(more);
        all.put("input.path", file.toString());
        try (Run run = new Run(offsets, all)) {
            return run.drain();
        }
    }

    private static List<String> columns(List<SourceRecord> records) {
        return records.get(0).valueSchema().fields().stream().map(Field::name).toList();
    }

    @Nested
    class Separators {

        @Test
        void are_found_without_a_setting() throws IOException {
            List<SourceRecord> records = read("id;name\n1;Lee, Ann\n2;Kim, Bob\n");
            assertThat(columns(records)).containsExactly("id", "name");
            assertThat(values(records)).containsExactly(List.of("1", "Lee, Ann"), List.of("2", "Kim, Bob"));
        }

        @Test
        void are_those_of_the_setting_where_there_is_one() throws IOException {
            assertThat(columns(read("id;name\n1;Ann\n", "csv.separator.char", ",")))
                    .containsExactly("id;name");
        }

        @Test
        void stay_the_same_for_a_file_that_is_gone_on_with() throws IOException {
            Path file = write("id;note, long\n1;a, b\n", UTF_8);
            offsets.commit(read(file).get(0));
            // Of all these rows together, a comma would make as good a table.
            Files.writeString(file, "2;c,d\n".repeat(3) + "x,y\n".repeat(90), StandardOpenOption.APPEND);
            assertThat(values(read(file, "malformed.rows", "skip")))
                    .containsExactly(List.of("2", "c,d"), List.of("2", "c,d"), List.of("2", "c,d"));
        }

        @Test
        void stay_commas_for_a_file_that_an_older_version_began() throws IOException {
            Path file = write("id;name\n1;Ann\n2;Bob\n", UTF_8);
            Map<String, Object> offset = new FilePosition(14, 2, 1, 14, crc("id;name\n1;Ann\n"), false).toOffset();
            assertThat(offset).containsOnlyKeys("position", "line", "rows", "head.length", "head.crc32c", "eof");
            offsets.put(Map.of("file", file.toString()), offset);
            assertThat(values(read(file))).containsExactly(List.of("2;Bob"));
        }

        @Test
        void are_looked_for_in_a_followed_file_once_it_has_a_row_of_values() throws IOException {
            Path file = write("id;name\n", UTF_8);
            Map<String, String> following = settings("input.path", file.toString(), "follow", "true");
            try (Run run = new Run(offsets, following)) {
                assertThat(run.drain()).isEmpty();
                Files.writeString(file, "1;Ann\n", StandardOpenOption.APPEND);
                assertThat(values(run.drain())).containsExactly(List.of("1", "Ann"));
            }
        }

        private static long crc(String text) {
            java.util.zip.CRC32C crc = new java.util.zip.CRC32C();
            crc.update(text.getBytes(UTF_8));
            return crc.getValue();
        }
    }

    @Nested
    class Headers {

        @Test
        void may_lack_names_or_have_one_twice() throws IOException {
            List<SourceRecord> records = read(",id,name,name,\n0,1,Ann,Lee,\n");
            assertThat(columns(records)).containsExactly("column1", "id", "name", "name_2", "column5");
            assertThat(values(records)).containsExactly(List.of("0", "1", "Ann", "Lee", ""));
        }

        @Test
        void may_stand_below_a_title() throws IOException {
            assertThat(columns(read("Members 2024\n\nid,name\n1,Ann\n"))).containsExactly("id", "name");
        }

        @Test
        void that_could_be_a_title_are_refused_with_file_line_and_remedy() throws IOException {
            assertThatThrownBy(() -> read("Members,,\nid,name,city\n1,Ann,Rome\n"))
                    .hasMessageContaining("a.csv: line 1 names only some of the columns")
                    .hasMessageContaining("csv.skip.lines=1");
            assertThat(columns(read("Members,,\nid,name,city\n1,Ann,Rome\n", "csv.skip.lines", "1")))
                    .containsExactly("id", "name", "city");
        }

        @Test
        void match_settings_in_any_letter_case() throws IOException {
            String text = "ID,Name,When\n1,Ann,5\n";
            assertThat(values(read(text, "fields", "id,who", "field.who.column", "NAME", "field.id.type", "int32")))
                    .containsExactly(List.of(1, "Ann"));
            SourceRecord record = read(
                            text,
                            "key.fields",
                            "id",
                            "field.when.type",
                            "int64",
                            "field.when.format",
                            "epoch-ms",
                            "timestamp.field",
                            "when")
                    .get(0);
            assertThat(record.key()).isEqualTo("1");
            assertThat(record.timestamp()).isEqualTo(5);
            assertThat(record.valueSchema().fields()).extracting(Field::name).containsExactly("ID", "Name", "When");
        }

        @Test
        void are_not_compared_with_a_field_without_a_name() {
            assertThatThrownBy(() -> read("id\n1\n", "fields", "id,,"))
                    .hasMessageContaining("fields: a name is missing");
        }
    }

    @Nested
    class Rows {

        @Test
        void may_have_a_separator_too_many_or_too_few_at_the_end() throws IOException {
            assertThat(values(read("id,name\n1,Ann,\n2,Bob,,\n")))
                    .containsExactly(List.of("1", "Ann"), List.of("2", "Bob"));
            assertThat(values(read("id,name,\n1,Ann\n2,Bob,x\n")))
                    .containsExactly(List.of("1", "Ann", ""), List.of("2", "Bob", "x"));
        }

        @Test
        void may_have_blanks_before_quotes() throws IOException {
            String text = "id, name\n1, \"Lee, Ann\"\n2, Bob\n";
            assertThat(values(read(text, "csv.ignore.leading.whitespace", "true")))
                    .containsExactly(List.of("1", "Lee, Ann"), List.of("2", "Bob"));
            assertThatThrownBy(() -> read(text)).hasMessageContaining("csv.ignore.leading.whitespace=true");
        }

        @Test
        void that_do_not_fit_the_header_name_the_setting_for_titles() {
            assertThatThrownBy(() -> read("Members\nLee,Ann\nKim,Bob\n"))
                    .hasMessageContaining("a.csv:2: malformed row at byte 8: has 2 columns instead of 1")
                    .hasMessageContaining("csv.skip.lines");
        }
    }

    @Nested
    class Charsets {

        @Test
        void of_excels_unicode_text_are_found() throws IOException {
            Path file = write("\uFEFFid\tname\r\n1\tÄnn\r\n2\t😀\r\n", UTF_16LE);
            List<SourceRecord> records = read(file);
            assertThat(values(records)).containsExactly(List.of("1", "Änn"), List.of("2", "😀"));
            offsets.commit(records.get(0));
            assertThat(read(file)).isEqualTo(records.subList(1, 2));
            offsets.commit(records.get(1));
            assertThat(read(file)).isEmpty();
        }

        @Test
        void that_are_not_set_are_named_in_the_refusal() throws IOException {
            Path file = write("id,name\n1,Jos\u00E9\n", Charset.forName("windows-1252"));
            assertThatThrownBy(() -> read(file))
                    .hasMessageContaining("a.csv:2:")
                    .hasMessageContaining("csv.file.charset")
                    .hasMessageContaining("windows-1252")
                    .hasMessageContaining("csv.encoding.errors=replace");
            assertThat(values(read(file, "csv.encoding.errors", "replace"))).containsExactly(List.of("1", "Jos\uFFFD"));
        }
    }
}
