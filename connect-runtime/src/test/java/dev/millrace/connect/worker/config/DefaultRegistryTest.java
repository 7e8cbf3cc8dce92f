package dev.millrace.connect.worker.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.plugin.SourceJar;
import dev.millrace.connect.task.convert.Converters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses converters that write the URL of their registry instead of the value. */
class DefaultRegistryTest {

    private static final String OURS = DefaultRegistry.AVRO_CONVERTER;
    private static final String CONVERTER = """
            import java.util.Map;
            import org.apache.kafka.connect.data.*;
            public class %s implements org.apache.kafka.connect.storage.Converter {
                private String url;
                public void configure(Map<String, ?> config, boolean isKey) { url = "" + config.get("schema.registry.url"); }
                public byte[] fromConnectData(String topic, Schema schema, Object value) { return url.getBytes(); }
                public SchemaAndValue toConnectData(String topic, byte[] value) { return null; }
            }""";

    private static Plugins installed;

    @BeforeAll
    static void install(@TempDir Path folder) {
        new SourceJar()
                .with(OURS, CONVERTER.formatted("AvroConverter"))
                .with("example.Other", CONVERTER.formatted("Other"))
                .write(folder.resolve("converters").resolve("converters.jar"));
        installed =
                Plugins.discover(List.of(folder.toString()), "hybrid_warn", DefaultRegistryTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        installed.close();
    }

    @Test
    void our_converter_gets_the_workers_registry_unless_it_names_one() {
        ConfiguredPlugins plugins = plugins("JsonConverter");

        assertThat(url(plugins.converters(Map.of("value.converter", OURS)))).isEqualTo("http://worker");
        assertThat(url(plugins(OURS).converters(Map.of()))).isEqualTo("http://worker");
        assertThat(url(plugins.converters(
                        Map.of("value.converter", OURS, "value.converter.schema.registry.url", "http://own"))))
                .isEqualTo("http://own");
    }

    @Test
    void another_converter_gets_nothing() {
        assertThat(url(plugins("example.Other").converters(Map.of()))).isEqualTo("null");
    }

    @Test
    void the_preview_of_a_source_registers_in_memory_but_looks_up_in_the_registry() {
        ConfiguredPlugins plugins = plugins(OURS);

        assertThat(url(plugins.convertersThatRegisterNothing(Map.of()))).startsWith("mock://");
        assertThat(url(plugins.convertersThatRegisterNothing(
                        Map.of("value.converter", OURS, "value.converter.auto.register.schemas", "false"))))
                .isEqualTo("http://worker");
    }

    @Test
    void other_settings_of_a_registry_still_reach_the_workers_plugins() {
        var worker =
                WorkerConfig.of(Map.of("bootstrap.servers", "localhost:9092", "schema.registry.ssl.protocol", "TLS"));

        assertThat(worker.withPrefix("schema.registry.")).containsEntry("ssl.protocol", "TLS");
    }

    private static ConfiguredPlugins plugins(String valueConverter) {
        return new ConfiguredPlugins(
                WorkerConfig.of(Map.of(
                        "bootstrap.servers",
                        "localhost:9092",
                        "schema.registry.url",
                        "http://worker",
                        "value.converter",
                        valueConverter)),
                installed);
    }

    private static String url(Converters converters) {
        return new String(
                converters
                        .toBroker(new SourceRecord(null, null, "t", null, "v"))
                        .value(),
                UTF_8);
    }
}
