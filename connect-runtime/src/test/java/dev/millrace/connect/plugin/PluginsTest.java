package dev.millrace.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginsTest {

    private static final String POLICY =
            "org.apache.kafka.connect.connector.policy.AllConnectorClientConfigOverridePolicy";
    private static final String SINK = "com.example.ExampleSinkConnector";

    @TempDir
    private Path pluginPath;

    private Plugins discover(String mode) {
        return Plugins.discover(List.of(pluginPath.toString()), mode, getClass().getClassLoader());
    }

    /**
     * Creates a connector's folder that also contains Kafka's runtime, API and converters, as many packages do by accident.
     */
    private void bringRuntime() {
        new SourceJar()
                .with(POLICY, """
                        public class AllConnectorClientConfigOverridePolicy implements ConnectorClientConfigOverridePolicy {
                            public void configure(java.util.Map<String, ?> configs) {}
                            public java.util.List<org.apache.kafka.common.config.ConfigValue> validate(
                                    ConnectorClientConfigRequest request) { throw new IllegalStateException(); }
                            public void close() {}
                        }""")
                .with("org.apache.kafka.connect.json.JsonConverter", """
                        public class JsonConverter extends org.apache.kafka.connect.storage.StringConverter {}""")
                .withService(ConnectorClientConfigOverridePolicy.class, POLICY)
                .withService(Converter.class, "org.apache.kafka.connect.json.JsonConverter")
                .write(pluginPath.resolve("example/connect-runtime-3.9.0.jar"));
    }

    private void bringSink(String folder) {
        new SourceJar()
                .with(SINK, """
                        public class ExampleSinkConnector extends org.apache.kafka.connect.sink.SinkConnector {
                            public void start(java.util.Map<String, String> settings) {}
                            public void stop() {}
                            public Class<? extends org.apache.kafka.connect.connector.Task> taskClass() { return null; }
                            public java.util.List<java.util.Map<String, String>> taskConfigs(int max) { return null; }
                            public org.apache.kafka.common.config.ConfigDef config() { return null; }
                            public String version() { return "1"; }
                        }""")
                .withService(SinkConnector.class, SINK)
                .write(pluginPath.resolve(folder).resolve("example.jar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"service_load", "hybrid_warn", "only_scan"})
    void a_folder_that_bundles_kafkas_runtime_changes_no_plugin_of_the_worker(String mode) throws IOException {
        bringRuntime();
        try (Plugins plugins = discover(mode)) {
            for (String name : List.of("All", POLICY)) {
                assertThat(plugins.find(PluginType.OVERRIDE_POLICY, name, "policy")
                                .className())
                        .isEqualTo(AllConnectorClientConfigOverridePolicy.class.getName());
            }
            assertThat(plugins.find(PluginType.CONVERTER, "org.apache.kafka.connect.json.JsonConverter", "converter")
                            .location())
                    .isEmpty();
        }
    }

    @Test
    void an_alias_means_the_workers_own_class_before_one_of_a_folder() throws IOException {
        new SourceJar()
                .with(
                        "com.example.JsonConverter",
                        "public class JsonConverter extends org.apache.kafka.connect.storage.StringConverter {}")
                .withService(Converter.class, "com.example.JsonConverter")
                .write(pluginPath.resolve("example/example.jar"));
        try (Plugins plugins = discover("service_load")) {
            assertThat(plugins.find(PluginType.CONVERTER, "JsonConverter", "converter")
                            .className())
                    .isEqualTo("org.apache.kafka.connect.json.JsonConverter");
            assertThat(plugins.find(PluginType.CONVERTER, "com.example.JsonConverter", "converter")
                            .location())
                    .endsWith("example");
        }
    }

    @Test
    void the_plugin_path_adds_to_the_bundled_plugins_and_wins_an_alias(@TempDir Path bundled) throws IOException {
        for (Path folder : List.of(bundled, pluginPath)) {
            String name = (folder.equals(bundled) ? "bundled" : "added") + ".TextConverter";
            new SourceJar()
                    .with(
                            name,
                            "public class TextConverter extends org.apache.kafka.connect.storage.StringConverter {}")
                    .withService(Converter.class, name)
                    .write(folder.resolve("example/example.jar"));
        }
        ClassLoader parent = getClass().getClassLoader();
        try (Plugins plugins = Plugins.open(
                        List.of(bundled.toString()),
                        List.of(pluginPath.toString()),
                        parent,
                        KafkaRuntime.in(null, parent))
                .search("service_load")) {
            assertThat(plugins.findAny("bundled.TextConverter").location()).startsWith(bundled.toString());
            assertThat(plugins.findAny("TextConverter").className()).isEqualTo("added.TextConverter");
        }
    }

    @Test
    void a_broken_folder_leaves_the_other_plugins_as_they_are() throws IOException {
        bringSink("good");
        Files.createDirectories(pluginPath.resolve("broken"));
        Files.writeString(pluginPath.resolve("broken/broken.jar"), "not an archive");
        Files.createSymbolicLink(pluginPath.resolve("broken/loop"), pluginPath.resolve("broken"));
        Files.write(Files.createDirectories(pluginPath.resolve("classes")).resolve("Broken.class"), new byte[] {
            (byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE, 0, 0, 0, 52, 0, 2, 7, 0, 9, 0, 1, 0, 9, 0, 0, 0, 0
        });
        new SourceJar()
                .withService(SinkConnector.class, "com.example.Missing", "no class name!")
                .with("com.example.Other", "public class Other {}")
                .write(pluginPath.resolve("missing/missing.jar"));

        try (Plugins plugins = discover("hybrid_warn")) {
            assertThat(plugins.find(PluginType.CONNECTORS, "ExampleSink", "connector.class")
                            .location())
                    .endsWith("good");
        }
    }
}
