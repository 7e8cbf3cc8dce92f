package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.storage.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Folders such as {@code day=1}, as the sources read them. */
class PartitionedFoldersTest {

    @TempDir
    Path folder;

    private final Worker worker = new Worker();

    /** Writes a file with one row to a folder, and returns it. */
    private Path file(Format format, String partition) throws Exception {
        Path below = folder.resolve(partition);
        worker.write(format.sink.get(), below, List.of(Map.of("id", "a")));
        return below.resolve(Worker.files(below).get(0));
    }

    private List<String> read(Format format, Object... settings) throws Exception {
        List<SourceRecord> records = worker.read(format.source.get(), folder + "/**", settings);
        records.forEach(worker::commit);
        return Worker.texts(records);
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void each_spelling_of_a_value_is_read(Format format) throws Exception {
        for (String value : List.of("", "C%C3%B4te%20d%27Ivoire", "Côte d%27Ivoire", "__HIVE_DEFAULT_PARTITION__")) {
            file(format, "c=" + value);
        }

        assertThat(read(format, "partition.fields.enabled", true))
                .containsExactly(
                        "{'id':'a','c':''}",
                        "{'id':'a','c':'Côte d'Ivoire'}",
                        "{'id':'a','c':'Côte d'Ivoire'}",
                        "{'id':'a','c':null}");
    }

    @ParameterizedTest
    @CsvSource({"CSV", "JSON_LINES"})
    void a_format_of_text_warns_once_of_a_field_that_it_leaves_out(Format format) throws Exception {
        file(format, "id=a/day=1");
        file(format, "id=a/day=2");
        try (var warnings = new LoggedWarnings(Stores.class)) {
            assertThat(read(format)).containsExactly("{'id':'a'}", "{'id':'a'}");

            assertThat(warnings.lines()).singleElement().asString().contains("'day' is only in the names of folders");
        }
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void another_partition_with_the_bytes_of_a_removed_one_is_new(Format format) throws Exception {
        Path first = file(format, "day=1");
        assertThat(read(format)).hasSize(1);

        Files.copy(first, Files.createDirectory(folder.resolve("day=2")).resolve(first.getFileName()));
        Files.delete(first);

        assertThat(read(format)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"PARQUET,1", "JSON_LINES,0"})
    void a_file_that_moves_to_another_partition_is_new_if_that_changes_its_rows(Format format, int rows)
            throws Exception {
        file(format, "day=1");
        read(format);

        Files.move(folder.resolve("day=1"), folder.resolve("day=2"));

        assertThat(read(format)).hasSize(rows);
    }

    @Test
    void a_copy_of_a_partition_is_known_in_any_spelling() throws Exception {
        Path first = file(Format.PARQUET, "old/c=K%C3%B6ln");
        read(Format.PARQUET);

        Files.copy(first, Files.createDirectories(folder.resolve("new/c=Köln")).resolve(first.getFileName()));
        Files.delete(first);

        assertThat(read(Format.PARQUET)).isEmpty();
    }
}
