package dev.millrace.pipeline.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFileTest {

    @TempDir
    private Path folder;

    private Pipeline resolve(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), "name: orders\n" + yaml);
        return PipelineFile.read(file, List.of(folder)).resolve(Map.of(), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0123456",
                "1.10",
                "NO",
                "yes",
                "on",
                "True",
                "1_000",
                "2024_01",
                "1e5",
                "0x1F",
                "0o17",
                "0.00001",
                "+1",
                "-0",
                "12:30:45",
                "2024-03-01",
                "2024-03-01T10:00:00Z",
                ".inf",
                ".NaN",
                "null",
                "~",
                ""
            })
    void a_setting_is_the_text_in_the_file(String text) throws IOException {
        Files.writeString(folder.resolve("plain.yaml"), "from.layout: " + text);
        Pipeline pipeline = resolve("""
                topics: {t: {config: {x: %1$s}}}
                connectors:
                  source:
                    connector.class: Csv
                    layout: plain
                    x: %1$s
                jobs:
                  job: {class: a.B, config: {x: %1$s}, settings: {x: %1$s}}
                """.formatted(text));

        assertThat(pipeline.connectors().get("source")).containsEntry("x", text).containsEntry("from.layout", text);
        assertThat(pipeline.topics().get("t").config()).containsEntry("x", text);
        assertThat(pipeline.jobs().get("job").config()).containsEntry("x", text);
        assertThat(pipeline.jobs().get("job").settings()).containsEntry("x", text);
    }

    @Test
    void the_default_of_a_variable_is_the_text_in_the_file() throws IOException {
        Pipeline pipeline = resolve("""
                variables: {password: 0123456, version: 1.10}
                connectors: {source: {connector.class: Csv, x: "${password} ${version}"}}
                """);

        assertThat(pipeline.connectors().get("source")).containsEntry("x", "0123456 1.10");
    }

    @Test
    void the_files_own_keys_take_numbers_and_booleans() throws IOException {
        Pipeline pipeline = resolve("finite: true\ntopics: {t: {partitions: 010, replication.factor: 1}, plain: ~}");

        assertThat(pipeline.finite()).isTrue();
        assertThat(pipeline.topics())
                .containsEntry("t", new Pipeline.Topic(10, (short) 1, Map.of()))
                .containsEntry("plain", new Pipeline.Topic(null, null, Map.of()));
    }

    @Test
    void an_alias_stands_for_the_value_at_its_anchor() throws IOException {
        Pipeline pipeline = resolve("""
                topics:
                  a: {config: &config {retention.ms: 0010}}
                  b: {config: *config}
                """);

        assertThat(pipeline.topics().get("b").config()).containsEntry("retention.ms", "0010");
    }

    @Test
    void an_alias_that_contains_itself_is_refused() {
        assertThatThrownBy(() -> resolve("topics: &all\n  a: *all"))
                .isInstanceOf(PipelineException.class)
                .hasMessageContaining("pipeline.yaml:2: an alias contains itself");
    }

    @Test
    void a_file_in_another_encoding_is_refused() throws IOException {
        Path file = Files.write(folder.resolve("latin.yaml"), "name: Ü".getBytes(StandardCharsets.ISO_8859_1));

        assertThatThrownBy(() -> PipelineFile.read(file, List.of())).hasMessageContaining("latin.yaml: not UTF-8");
    }
}
