package dev.millrace.connect.rest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class ConnectResourcesTest {

    @Test
    void the_api_is_not_served_without_its_extension() {
        var config = WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:1", "rest.extension.classes", "Login"));
        try (var worker = new ConnectWorker(config)) {
            assertThatThrownBy(() -> ConnectResources.of(worker))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageStartingWith("Login of rest.extension.classes can't start");
        }
    }
}
