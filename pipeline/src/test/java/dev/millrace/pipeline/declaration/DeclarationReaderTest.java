package dev.millrace.pipeline.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclarationReaderTest {
    @TempDir
    Path folder;

    private Declaration read() {
        return new DeclarationReader(List.of(), Map.of(), Map.of()).read(folder);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text.replace('`', '"'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void all_forms_give_the_same_config_and_line(String charset) throws IOException {
        Map<String, String> forms = Map.of(
                "x.json",
                "{`name`: `a`, `config`: {\n`connector.class`: `Ü`,\n`v`: 1.10}}",
                "a.JSON",
                "{\n`connector.class`: `Ü`,\n`v`: `1.10`}",
                "a.properties",
                "# comment \\\nconnector.class=Ü\nv=1.\\\n  10",
                "pipeline.yaml",
                "connectors:\n a: {connector.class: Ü,\n  v: 1.10}");
        for (var form : forms.entrySet()) {
            Path file = Files.writeString(
                    folder.resolve(form.getKey()),
                    "\uFEFF" + form.getValue().replace('`', '"').replace("\n", "\r\n"),
                    Charset.forName(charset));
            DeclaredConnector connector = read().requireNoErrors().connectors().get(0);
            assertThat(connector.config()).isEqualTo(Map.of("name", "a", "connector.class", "Ü", "v", "1.10"));
            assertThat(connector.where("v")).hasToString(file + ":3");
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[]|no connector",
                "{`a`: 1, `a`: 2}|twice",
                "{`topics`: [`a`]}|no plain value",
                "{`confg`: {}}|did you mean",
                "{`config`: {}, `topics`: `a`}|unknown key",
                "{`name`: `a`, `config`: {`name`: `b`}}|name differs",
                "{`initial_state`: `off`}|RUNNING, PAUSED or STOPPED",
                "{} {}|one file for each",
                "{`password`: hunter2}|double quotes",
                "{`conector.class`: `C`}|name of conector.class",
                "{`a`: 1|not JSON"
            })
    void an_error_names_its_line_and_cause(String json, String cause) throws IOException {
        write("a.json", json);
        assertThat(read().errors())
                .map(Object::toString)
                .singleElement()
                .asString()
                .contains("a.json:1: ", cause)
                .doesNotContain("hunter2");
    }

    @Test
    void two_files_may_not_declare_one_connector() throws IOException {
        write("a.json", "{`connector.class`: `C`}");
        write("b.properties", "connector.class=C\nname=a");
        assertThatThrownBy(read()::requireNoErrors).hasMessageContainingAll("b.properties:2", "a.json declares a too");
    }

    @Test
    void an_unknown_key_of_a_pipeline_has_its_line() throws IOException {
        write("pipeline.yaml", "topics:\n  a:\n    partitons: 1");
        assertThatThrownBy(this::read).hasMessageContainingAll("pipeline.yaml:3", "did you mean 'partitions'");
    }

    @Test
    void the_folder_does_not_name_a_deployment() throws IOException {
        write("pipeline.yaml", "topics: {a: {}}");
        assertThat(read().name()).isNull();
    }
}
