package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plugin.SourceJar;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerReferencesTest {

    private static final String PROVIDER = "com.example.ExampleConfigProvider";

    @TempDir
    private Path pluginPath;

    private Map<String, String> settings(String providerClass) {
        new SourceJar()
                .with(PROVIDER, """
                        import java.util.*;
                        import org.apache.kafka.common.config.ConfigData;
                        public class ExampleConfigProvider implements org.apache.kafka.common.config.provider.ConfigProvider {
                            private String start;
                            public void configure(Map<String, ?> settings) { start = settings.get("start").toString(); }
                            public ConfigData get(String path) { return get(path, Set.of()); }
                            public ConfigData get(String path, Set<String> keys) {
                                Map<String, String> values = new HashMap<>();
                                keys.forEach(key -> values.put(key, start + key));
                                return new ConfigData(values);
                            }
                            public void close() {}
                        }""")
                .withService(ConfigProvider.class, PROVIDER)
                .write(pluginPath.resolve("example/example.jar"));
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", "localhost:9092");
        settings.put("plugin.path", pluginPath.toString());
        settings.put("config.providers", "example");
        settings.put("config.providers.example.class", providerClass);
        settings.put("config.providers.example.param.start", "2");
        settings.put("offset.storage.partitions", "${example:5}");
        settings.put("producer.sasl.jaas.config", "${example:x}");
        return settings;
    }

    @Test
    void a_workers_settings_may_refer_to_config_providers_on_its_plugin_path() {
        WorkerConfig config = WorkerConfig.of(settings(PROVIDER));

        assertThat(config.offsetTopic().partitions()).isEqualTo(25);
        assertThat(config.producerSettings()).containsEntry("sasl.jaas.config", "2x");
        assertThat(config.configProviders()).containsExactly("example");
    }

    @Test
    void a_provider_that_is_not_found_is_named_with_its_setting() {
        assertThatThrownBy(() -> WorkerConfig.of(settings("com.example.Missing")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("No config provider is called \"com.example.Missing\"")
                .hasMessageContaining("config.providers.example.class");
    }
}
