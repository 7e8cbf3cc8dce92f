package dev.millrace.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportTest {
    @TempDir
    Path folder;

    @Test
    void file_names_are_plain_and_distinct() {
        assertThat(Stream.of("a/b", "a_b", "A_b", "../a", ".a", "x".repeat(300), "x".repeat(301))
                        .map(Export::fileName))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z_][a-z0-9._-]{1,120}"));
    }

    @Test
    void writes_no_file_when_one_would_be_replaced() throws IOException {
        Files.writeString(folder.resolve("b.json"), "mine");
        JsonNode empty = JsonNodeFactory.instance.objectNode();
        assertThatThrownBy(() -> Export.write(new TreeMap<>(Map.of("a", empty, "b", empty)), folder, false))
                .hasMessageContaining("--force");
        assertThat(folder.resolve("a.json")).doesNotExist();
    }
}
