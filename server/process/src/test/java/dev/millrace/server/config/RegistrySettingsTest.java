package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.UserError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistrySettingsTest {

    private static RegistrySettings of(String... overrides) {
        return RegistrySettings.of(ServerConfig.load(null, List.of(overrides)));
    }

    @Test
    void the_default_is_an_own_registry_without_a_further_listener() {
        assertThat(of()).isEqualTo(new RegistrySettings(null, "_schemas", null));
    }

    @Test
    void the_broker_gets_none_of_the_settings() {
        Map<String, String> settings =
                Map.of("schema.registry.url", "http://a", "schemas.topic", "t", "schemas.listeners", "http://:1");

        assertThat(ServerConfig.of(settings, Map.of()).broker())
                .doesNotContainKeys(settings.keySet().toArray(String[]::new));
    }

    @Test
    void a_file_of_kafka_connect_may_have_them() {
        Map<String, String> file = Map.of(
                "config.storage.topic", "configs", "schema.registry.url", "https://a,https://b", "schemas.topic", "t");

        assertThat(RegistrySettings.of(ServerConfig.of(WorkerFile.toServerSettings(file), Map.of())))
                .isEqualTo(new RegistrySettings("https://a,https://b", "t", null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schema.registry.url=registry:8081                           | schema.registry.url: 'registry:8081' is not of the form
            schema.registry.url=ftp://ada:secret@a                      | schema.registry.url: 'ftp://a' is not of the form
            schema.registry.url=http://a,http://ada:se,cret@b           | schema.registry.url: 'http://a,http://b' is not of the form
            schemas.topic=a/b                                           | schemas.topic:
            schemas.topic=                                              | schemas.topic:
            schemas.listeners=8081                                      | schemas.listeners: '8081' is not of the form
            schemas.listeners=http://:8081;process.roles=broker         | add schemas to process.roles
            schemas.listeners=http://:8081;schema.registry.url=http://a | remove one of them
            """)
    void a_wrong_setting_is_refused(String overrides, String message) {
        assertThatThrownBy(() -> of(overrides.split(";")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }
}
