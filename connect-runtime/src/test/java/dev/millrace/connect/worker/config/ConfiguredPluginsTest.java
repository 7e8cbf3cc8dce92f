package dev.millrace.connect.worker.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.plugin.SourceJar;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chooses among three installed versions of a sink and a transformation. */
class ConfiguredPluginsTest {
    private static Plugins installed;
    private static ConfiguredPlugins plugins;

    @BeforeAll
    static void install(@TempDir Path folder) {
        for (String version : List.of("1.10", "1.9", "2.0")) {
            new SourceJar()
                    .with("example.Archive", """
                            import java.util.*;
                            public class Archive extends org.apache.kafka.connect.sink.SinkConnector {
                                public void start(Map<String, String> config) {}
                                public void stop() {}
                                public Class<? extends org.apache.kafka.connect.connector.Task> taskClass() { return null; }
                                public List<Map<String, String>> taskConfigs(int max) { return null; }
                                public org.apache.kafka.common.config.ConfigDef config() { return null; }
                                public String version() { return "%s"; }
                            }""".formatted(version))
                    .with("example.Stamp", """
                            import org.apache.kafka.connect.source.SourceRecord;
                            public class Stamp extends org.apache.kafka.connect.transforms.Filter<SourceRecord> {
                                public SourceRecord apply(SourceRecord in) { return new SourceRecord(null, null, "t", null, version()); }
                                public String version() { return "%s"; }
                            }""".formatted(version))
                    .write(folder.resolve(version).resolve("example.jar"));
        }
        installed = Plugins.discover(
                List.of(folder.toString()), "hybrid_warn", ConfiguredPluginsTest.class.getClassLoader());
        plugins = new ConfiguredPlugins(WorkerConfig.of(Map.of("bootstrap.servers", "localhost:9092")), installed);
    }

    @AfterAll
    static void close() throws IOException {
        installed.close();
    }

    @Test
    void kafkas_json_converter_is_the_exact_one() {
        var converters = plugins.converters(Map.of("header.converter", "JsonConverter"));
        var number = new BigDecimal("18446744073709551615");
        var record = new SourceRecord(null, null, "t", null, number, null, number);
        record.headers().add("h", number, null);

        var written = converters.toBroker(record);

        assertThat(List.of(
                        written.key(),
                        written.value(),
                        written.headers().lastHeader("h").value()))
                .allSatisfy(json -> assertThat(json).asString(UTF_8).endsWith(":18446744073709551615}"));
    }

    private static Map<String, String> requiring(String version) {
        return Map.of(
                "connector.class",
                "Archive",
                "connector.plugin.version",
                version,
                "transforms",
                "a",
                "transforms.a.type",
                "Stamp",
                "transforms.a.plugin.version",
                version);
    }

    @ParameterizedTest
    @CsvSource({"'', 2.0", "latest, 2.0", "1.9, 1.9", "'[1,2)', 1.10"})
    void the_highest_version_that_meets_the_requirement_runs(String requirement, String version) {
        assertThat(plugins.connectorToRun(requiring(requirement)).version()).isEqualTo(version);
        assertThat(plugins.<SourceRecord>transformations(requiring(requirement))
                        .apply(new SourceRecord(null, null, "t", null, ""))
                        .value())
                .isEqualTo(version);
    }

    @Test
    void a_missing_version_does_not_run() {
        assertThatThrownBy(() -> plugins.connectorToRun(requiring("3.0")))
                .hasMessageStartingWith("The worker has version 2.0, 1.10, 1.9 of example.Archive, not 3.0");
        assertThatThrownBy(() -> plugins.transformations(requiring("3.0")))
                .hasMessageContaining("example.Stamp, not 3.0");
    }

    @Test
    void a_config_with_a_missing_version_can_be_validated() {
        Map<String, String> config = requiring("3.0");
        ConfigValue version = ConnectorDefinition.of(plugins.connector(config), installed, Map.of(), config)
                .validateAll(config)
                .get("connector.plugin.version");

        assertThat(version.errorMessages()).hasSize(1);
        assertThat(version.recommendedValues()).containsExactly("2.0", "1.10", "1.9");
    }
}
