package dev.millrace.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Test;

class ConfigValidatorTest {

    private final Map<String, String> config = new HashMap<>(
            Map.of("name", "x", "connector.class", MemorySinkConnector.class.getName(), "topics", "t", "memory", "m"));

    private ConfigValidation validate() throws IOException {
        return ask((validator, plugins) -> validator.validate(config));
    }

    private List<String> definitions(Class<?> plugin) throws IOException {
        return ask((validator, plugins) -> validator.definitions(plugins.findAny(plugin.getName()))).stream()
                .map(ConfigValidation.Definition::name)
                .toList();
    }

    private <T> T ask(BiFunction<ConfigValidator, Plugins, T> question) throws IOException {
        WorkerConfig worker = WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:1"));
        try (Plugins plugins =
                        Plugins.discover(List.of(), "service_load", getClass().getClassLoader());
                Secrets secrets = new Secrets(worker, plugins)) {
            var clients = new Clients(worker, new AllConnectorClientConfigOverridePolicy());
            var configured = new ConfiguredPlugins(worker, plugins);
            return question.apply(new ConfigValidator(worker, plugins, configured, secrets, clients), plugins);
        }
    }

    private JsonNode setting(String name) throws IOException {
        JsonNode answer = new ObjectMapper().valueToTree(validate());
        for (JsonNode setting : answer.get("configs")) {
            if (setting.get("value").get("name").textValue().equals(name)) {
                return setting;
            }
        }
        throw new AssertionError("no setting " + name + " in " + answer);
    }

    @Test
    void an_unknown_setting_is_a_warning_with_the_nearest_name() throws IOException {
        config.put("errors.tolerence", "all");

        assertThat(validate().errorCount()).isZero();
        assertThat(validate().warnings())
                .containsExactly(Map.entry(
                        "errors.tolerence", "unknown setting errors.tolerence: did you mean errors.tolerance?"));
        JsonNode setting = setting("errors.tolerence");
        assertThat(setting.get("definition").get("documentation").textValue())
                .isEqualTo("unknown setting errors.tolerence: did you mean errors.tolerance?");
        assertThat(setting.get("value").get("value").textValue()).isEqualTo("all");
        assertThat(setting.get("value").get("errors")).isEmpty();
    }

    @Test
    void settings_of_transformations_converters_and_clients_are_known() throws IOException {
        config.putAll(Map.of(
                "transforms", "r",
                "transforms.r.type", "RegexRouter",
                "transforms.r.regex", "a",
                "transforms.r.replacement", "b",
                "value.converter", "JsonConverter",
                "value.converter.schemas.enable", "false",
                "consumer.override.max.poll.records", "1"));

        assertThat(validate().errorCount()).isZero();
        assertThat(validate().warnings()).isEmpty();
    }

    @Test
    void an_undeclared_setting_of_one_of_kafkas_transformations_is_a_mistake() throws IOException {
        config.putAll(Map.of("transforms", "t", "transforms.t.type", "TimestampRouter", "transforms.t.color", "red"));

        assertThat(validate().mistakes()).containsExactly("transforms.t.color");
        assertThat(validate().warnings().get("transforms.t.color")).contains("timestamp.format");
    }

    @Test
    void a_transformation_that_cannot_be_closed_before_it_is_configured_is_valid() throws IOException {
        config.putAll(Map.of("transforms", "t", "transforms.t.type", "TimestampRouter"));

        assertThat(validate().errorCount()).isZero();
        assertThat(setting("transforms.t.plugin.version").get("value").get("recommended_values"))
                .hasSize(1);
    }

    @Test
    void misspelt_settings_of_converters_and_clients_are_warnings() throws IOException {
        config.putAll(Map.of(
                "value.converter", "JsonConverter",
                "value.converter.schema.enable", "false",
                "consumer.override.max.pol.records", "1"));

        assertThat(validate().errorCount()).isZero();
        assertThat(validate().warnings().keySet())
                .containsExactly("consumer.override.max.pol.records", "value.converter.schema.enable");
        assertThat(setting("consumer.override.max.pol.records")
                        .get("definition")
                        .get("documentation")
                        .textValue())
                .endsWith("did you mean consumer.override.max.poll.records?");
    }

    @Test
    void the_settings_of_a_converter_are_judged_with_the_connector() throws IOException {
        config.putAll(Map.of("value.converter", "JsonConverter", "value.converter.schemas.enable", "maybe"));

        JsonNode setting = setting("value.converter.schemas.enable");
        assertThat(setting.get("definition").get("name").textValue()).isEqualTo("value.converter.schemas.enable");
        assertThat(setting.get("value").get("errors")).hasSize(1);
        assertThat(validate().groups()).contains("Schemas");
    }

    @Test
    void a_connector_is_defined_with_the_settings_that_every_one_has() throws IOException {
        assertThat(definitions(MemorySinkConnector.class))
                .contains("memory", "topics", "connector.plugin.version", "value.converter.plugin.version")
                .doesNotContain("exactly.once.support");
        assertThat(definitions(JsonConverter.class)).contains("schemas.enable").doesNotContain("name");
    }

    @Test
    void a_converter_is_a_class_with_those_there_are_as_recommended_values() throws IOException {
        JsonNode setting = setting("key.converter");

        assertThat(setting.get("definition").get("type").textValue()).isEqualTo("CLASS");
        assertThat(setting.get("definition").get("order_in_group").intValue()).isEqualTo(6);
        assertThat(setting.get("definition").get("order").intValue()).isEqualTo(6);
        assertThat(setting.get("definition").get("default_value").textValue())
                .isEqualTo("org.apache.kafka.connect.json.JsonConverter");
        assertThat(setting.get("value").get("recommended_values"))
                .extracting(JsonNode::textValue)
                .contains(
                        "org.apache.kafka.connect.converters.ByteArrayConverter",
                        "org.apache.kafka.connect.json.JsonConverter",
                        "org.apache.kafka.connect.storage.StringConverter");
    }

    @Test
    void a_version_that_the_worker_does_not_have_is_an_error() throws IOException {
        config.put("connector.plugin.version", "[4,5)");
        assertThat(validate().errorCount()).isZero();

        config.put("connector.plugin.version", "9.9");
        assertThat(setting("connector.plugin.version").get("value").get("errors"))
                .singleElement()
                .extracting(JsonNode::textValue)
                .asString()
                .contains("The worker has version 4.5.6");
    }
}
