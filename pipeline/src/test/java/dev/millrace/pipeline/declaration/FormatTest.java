package dev.millrace.pipeline.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatTest {

    private static final String AVRO = "dev.millrace.schemas.converter.AvroConverter";
    private static final String PARTS = """
            name: p
            connectors:
              plain: {connector.class: C}
              own: {connector.class: C, key.converter: StringConverter, value.converter.schema.registry.url: "http://own"}
            jobs:
              plain: {class: J}
              own: {class: J, config: {schema.registry.url: "http://own"}}
            """;

    @TempDir
    Path folder;

    @Test
    void without_the_key_connectors_stay_as_written() throws IOException {
        Pipeline pipeline = resolve("");

        assertThat(pipeline.connectors().get("plain")).containsOnlyKeys("name", "connector.class");
        assertThat(pipeline.jobs().get("plain").config()).isEmpty();
    }

    @Test
    void avro_is_the_converter_of_connectors_that_name_none() throws IOException {
        Map<String, Map<String, String>> connectors = resolve("format: Avro").connectors();

        assertThat(connectors.get("plain"))
                .isEqualTo(Map.of(
                        "name", "plain", "connector.class", "C", "key.converter", AVRO, "value.converter", AVRO));
        assertThat(connectors.get("own"))
                .containsEntry("key.converter", "StringConverter")
                .containsEntry("value.converter", AVRO);
    }

    @Test
    void json_has_no_envelope_and_decimals_as_numbers() throws IOException {
        assertThat(resolve("format: json").connectors().get("own"))
                .containsEntry("value.converter", "org.apache.kafka.connect.json.JsonConverter")
                .containsEntry("value.converter.schemas.enable", "false")
                .containsEntry("value.converter.schema.header", "true")
                .containsEntry("value.converter.decimal.format", "NUMERIC")
                .doesNotContainKey("key.converter.schemas.enable");
    }

    @Test
    void json_with_text_keys_differs_from_json_in_the_key_alone() throws IOException {
        assertThat(resolve("format: json-text-keys").connectors().get("plain"))
                .containsEntry("key.converter", "org.apache.kafka.connect.storage.StringConverter")
                .containsEntry("value.converter", "org.apache.kafka.connect.json.JsonConverter")
                .containsEntry("value.converter.schemas.enable", "false")
                .doesNotContainKey("key.converter.schemas.enable");
    }

    @Test
    void the_registry_of_the_file_reaches_avro_converters_and_jobs_that_name_none() throws IOException {
        Pipeline pipeline = resolve("format: avro\nschema.registry.url: http://other");

        assertThat(pipeline.connectors().get("plain"))
                .containsEntry("key.converter.schema.registry.url", "http://other")
                .containsEntry("value.converter.schema.registry.url", "http://other");
        assertThat(pipeline.connectors().get("own"))
                .containsEntry("value.converter.schema.registry.url", "http://own")
                .doesNotContainKey("key.converter.schema.registry.url");
        assertThat(pipeline.jobs().get("plain").config()).containsEntry("schema.registry.url", "http://other");
        assertThat(pipeline.jobs().get("own").config()).containsEntry("schema.registry.url", "http://own");
    }

    @Test
    void another_format_is_refused_with_its_line() {
        assertThatThrownBy(() -> resolve("format: protobuf"))
                .isInstanceOf(PipelineException.class)
                .hasMessageEndingWith(
                        "pipeline.yaml:8: format: 'protobuf' is no format: choose avro, json or json-text-keys");
    }

    private Pipeline resolve(String keys) throws IOException {
        Files.writeString(folder.resolve(PipelineFile.NAME), PARTS + keys);
        return PipelineFile.read(folder, List.of()).resolve(Map.of(), Map.of());
    }
}
