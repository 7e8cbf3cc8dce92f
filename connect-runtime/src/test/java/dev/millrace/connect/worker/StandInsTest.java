package dev.millrace.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.plugin.SourceJar;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.preview.DryRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandInsTest {

    private static final String THEIR_SINK = "io.confluent.connect.jdbc.JdbcSinkConnector";
    private static final String THEIR_CONVERTER = "io.confluent.connect.avro.AvroConverter";
    private static final String OWN_SINK = "dev.millrace.connector.jdbc.JdbcSinkConnector";
    private static final String STAND_IN_SINK = "dev.millrace.connector.jdbc.confluent.ConfluentJdbcSinkConnector";
    private static final String OWN_CONVERTER = "dev.millrace.schemas.converter.AvroConverter";

    @TempDir
    static Path own;

    @TempDir
    static Path theirs;

    private final Map<String, String> worker = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:1"));
    private final Map<String, String> config =
            new HashMap<>(Map.of("name", "x", "connector.class", THEIR_SINK, "topics", "t"));

    @BeforeAll
    static void writePlugins() {
        new SourceJar()
                .with(OWN_SINK, sink("JdbcSinkConnector"))
                .with(STAND_IN_SINK, sink("ConfluentJdbcSinkConnector"))
                .with(
                        OWN_CONVERTER,
                        "public class AvroConverter extends org.apache.kafka.connect.storage.StringConverter {}")
                .withService(SinkConnector.class, OWN_SINK, STAND_IN_SINK)
                .withService(Converter.class, OWN_CONVERTER)
                .withResource(
                        "META-INF/millrace/stand-ins.properties",
                        THEIR_SINK + "=" + STAND_IN_SINK + "\n" + THEIR_CONVERTER + "=" + OWN_CONVERTER)
                .write(own.resolve("own/own.jar"));
        new SourceJar()
                .with(THEIR_SINK, sink("JdbcSinkConnector"))
                .withService(SinkConnector.class, THEIR_SINK)
                .write(theirs.resolve("theirs/theirs.jar"));
    }

    private static String sink(String simpleName) {
        return """
                public class %s extends org.apache.kafka.connect.sink.SinkConnector {
                    public void start(java.util.Map<String, String> settings) {}
                    public void stop() {}
                    public Class<? extends org.apache.kafka.connect.connector.Task> taskClass() {
                        return org.apache.kafka.connect.sink.SinkTask.class;
                    }
                    public java.util.List<java.util.Map<String, String>> taskConfigs(int max) { return null; }
                    public org.apache.kafka.common.config.ConfigDef config() {
                        return new org.apache.kafka.common.config.ConfigDef();
                    }
                    public String version() { return "1"; }
                }""".formatted(simpleName);
    }

    private static Plugins discover(Path... folders) {
        return Plugins.discover(
                List.of(folders).stream().map(Path::toString).toList(),
                "service_load",
                StandInsTest.class.getClassLoader());
    }

    private static String classOf(Plugins plugins, String name) {
        return plugins.findAny(name).className();
    }

    private ConfigValidation validate(Path... folders) throws IOException {
        WorkerConfig settings = WorkerConfig.of(worker);
        try (Plugins plugins = discover(folders);
                Secrets secrets = new Secrets(settings, plugins)) {
            var clients = new Clients(settings, new AllConnectorClientConfigOverridePolicy());
            return new ConfigValidator(settings, plugins, new ConfiguredPlugins(settings, plugins), secrets, clients)
                    .validate(config);
        }
    }

    @Test
    void a_stand_in_runs_and_is_listed_under_the_name_of_a_missing_class() throws IOException {
        try (Plugins plugins = discover(own)) {
            assertThat(classOf(plugins, THEIR_SINK)).isEqualTo(STAND_IN_SINK);
            assertThat(classOf(plugins, THEIR_CONVERTER)).isEqualTo(OWN_CONVERTER);
            assertThat(plugins.of(PluginType.SINK)).map(Plugin::publicName).contains(THEIR_SINK, OWN_SINK);
        }
    }

    @Test
    void short_names_mean_the_plugins_with_their_own_defaults() throws IOException {
        try (Plugins plugins = discover(own)) {
            assertThat(classOf(plugins, "JdbcSinkConnector")).isEqualTo(OWN_SINK);
            assertThat(classOf(plugins, "JdbcSink")).isEqualTo(OWN_SINK);
        }
    }

    @Test
    void the_installed_plugin_runs_without_a_notice() throws IOException {
        try (Plugins plugins = discover(own, theirs)) {
            assertThat(classOf(plugins, THEIR_SINK)).isEqualTo(THEIR_SINK);
        }
        assertThat(validate(own, theirs).warnings()).isEmpty();
    }

    @Test
    void one_line_names_all_stand_ins_of_a_connector() throws IOException {
        config.putAll(Map.of("key.converter", THEIR_CONVERTER, "value.converter", THEIR_CONVERTER));

        assertThat(validate(own).warnings())
                .containsExactly(Map.entry(
                        "connector.class",
                        THEIR_SINK + " and " + THEIR_CONVERTER + " are not installed, so Millrace's own run in their"
                                + " place, with Confluent's settings"));
    }

    @Test
    void the_line_names_the_converter_of_the_worker() throws IOException {
        worker.put("value.converter", THEIR_CONVERTER);
        config.putAll(Map.of("connector.class", MemorySinkConnector.class.getName(), "memory", "m"));

        assertThat(validate(own).warnings().get("connector.class")).startsWith(THEIR_CONVERTER + " is not installed");
    }

    @Test
    void replace_field_takes_the_former_names_of_its_settings() throws IOException {
        config.putAll(Map.of(
                "transforms", "drop",
                "transforms.drop.type", " org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.drop.blacklist", "card"));
        assertThat(validate(own).warnings()).containsOnlyKeys("connector.class");
        worker.put("plugin.path", own.toString());
        try (Plugins plugins = ConnectWorker.discoverPlugins(WorkerConfig.of(worker));
                var run = new DryRun(WorkerConfig.of(worker), plugins)) {
            var order = new SourceRecord(null, null, "t", null, Map.of("id", 1, "card", "4711"));

            assertThat(run.transform(config, order).get(1).get("value")).hasToString("{\"id\":1}");
        }
    }

    @ParameterizedTest
    @CsvSource({"io.confluent.connect.jdbc.sink.JdbcSinkTask, true", "org.apache.kafka.connect.sink.SinkTask, false"})
    void the_task_config_of_a_missing_plugin_is_recognized(String taskClass, boolean expected) throws IOException {
        try (Plugins plugins = discover(own)) {
            assertThat(ConfiguredPlugins.isOfAnotherPlugin(
                            Map.of("task.class", taskClass), plugins.findAny(THEIR_SINK)))
                    .isEqualTo(expected);
        }
    }

    @Test
    void a_setting_that_kafka_connect_ignores_is_no_mistake() throws IOException {
        config.put("confluent.license", "");
        ConfigValidation validation = validate(own);

        assertThat(validation.errorCount()).isZero();
        assertThat(validation.mistakes()).isEmpty();
        assertThat(validation.warnings()).containsKey("confluent.license");
    }
}
