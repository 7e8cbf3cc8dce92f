package dev.millrace.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class SettingTest {
    @Test
    void hides_a_secret_that_the_broker_does_not_know_as_one() {
        assertThat(setting("plugin.url", "jdbc:postgresql://db/shop?password=hunter2", false)
                        .value())
                .isEqualTo("jdbc:postgresql://db/shop?password=[hidden]");
        assertThat(setting("plugin.password", "hunter2", false).value()).isEqualTo("[hidden]");
    }

    @Test
    void hides_a_value_that_the_broker_calls_sensitive() {
        assertThat(setting("plugin.pin", "1234", true).value()).isEqualTo("[hidden]");
    }

    private static Setting setting(String name, String value, boolean sensitive) {
        return Setting.of(
                new ConfigEntry(
                        name,
                        value,
                        ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG,
                        sensitive,
                        true,
                        List.of(),
                        ConfigEntry.ConfigType.STRING,
                        ""),
                ConfigResource.Type.BROKER);
    }
}
