package dev.millrace.connector.datagen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.datagen.source.DatagenSourceConfig;
import dev.millrace.connector.datagen.source.description.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatagenSourceConnectorTest {

    private static final Path PAGE = Path.of("../../docs/connectors/datagen-source.md");

    private final DatagenSourceConnector connector = new DatagenSourceConnector();

    @TempDir
    Path folder;

    private void start(String name, Object value) {
        connector.start(Map.of("kafka.topic", "t", name, value.toString()));
    }

    @Test
    void the_page_lists_the_settings() throws IOException {
        SettingsTable.assertUpToDate(PAGE, connector.config());
    }

    @Test
    void the_example_on_the_page_gives_records() throws IOException {
        String yaml = Files.readString(PAGE).split("```yaml")[2].split("```")[0];

        assertThat(new Description(yaml, 0, "").row(0, 0).key()).isEqualTo(1L);
    }

    @Test
    void hands_the_text_of_a_file_to_at_most_one_task_per_shard() throws IOException {
        Path file = Files.writeString(folder.resolve("d.yaml"), "  key: a\n  fields: {a: 1}");
        start("description.file", file);
        Files.delete(file);

        assertThat(connector.taskConfigs(50))
                .hasSize(12)
                .allSatisfy(task -> assertThat(
                                new DatagenSourceConfig(task).description().fieldNames())
                        .containsExactly("a"));
    }

    @Test
    void names_the_file_and_the_line_of_a_mistake() throws IOException {
        Path file = Files.writeString(folder.resolve("d.yaml"), "fields: {a: 1}\nkey: b");

        assertThatThrownBy(() -> start("description.file", file))
                .hasMessage("description.file: " + file + ", line 2: key: 'b' is not a field: use a");
    }

    @Test
    void refuses_a_folder() {
        assertThatThrownBy(() -> start("description.file", folder))
                .hasMessageEndingWith("is not a file: correct the path");
    }

    @Test
    void names_the_replacement_for_a_quickstart() {
        assertThatThrownBy(() -> start("quickstart", "orders")).hasMessageContaining("description.file; quickstarts");
    }

    @ParameterizedTest
    @CsvSource({"12, 0, 12, is not a shard", "0, -1, 12, has no record number", "0, 0, 4, the offsets are for 4"})
    void refuses_a_wrong_offset(String shard, long next, int shards, String error) {
        assertThatThrownBy(() -> connector.alterOffsets(
                        Map.of("kafka.topic", "t"),
                        Map.of(Map.of("shard", shard), Map.of("next", next, "shards", shards))))
                .hasMessageContaining(error);
    }
}
