package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerFileTest {
    @Test
    void a_file_of_kafka_connect_starts_a_worker_with_kafkas_guarantee(@TempDir Path folder) throws IOException {
        Path file = Files.write(
                folder.resolve("connect-distributed.properties"),
                List.of("bootstrap.servers=broker:9092", "config.storage.topic=configs", "listeners=HTTP://:8084"));

        ServerConfig settings = ServerConfig.load(file, List.of());

        assertThat(settings.roles()).containsExactly(Role.CONNECT, Role.SCHEMAS);
        assertThat(settings.httpListeners()).isEqualTo("http://:8084");
        assertThat(settings.bootstrapServers()).isEqualTo("broker:9092");
        assertThat(settings.connect())
                .isEqualTo(Map.of("config.storage.topic", "configs", "exactly.once.source.support", "disabled"));
    }

    @Test
    void overrides_have_the_names_of_that_file_or_those_of_a_server(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("worker"), List.of("config.storage.topic=configs", "plugin.path=a"));

        ServerConfig settings =
                ServerConfig.load(file, List.of("plugin.path=b", "connect.group.id=g", "listeners=HTTP://:8085"));

        assertThat(settings.connect()).containsEntry("plugin.path", "b").containsEntry("group.id", "g");
        assertThat(settings.httpListeners()).isEqualTo("http://:8085");
        assertThat(settings.workerKeysWithoutPrefix()).isEmpty();
    }

    @Test
    void overrides_that_add_a_broker_have_the_names_of_a_server(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("worker"), List.of("config.storage.topic=configs"));

        ServerConfig settings =
                ServerConfig.load(file, List.of("process.roles=broker,controller,connect", "log.dirs=logs"));

        assertThat(settings.broker()).containsEntry("log.dirs", "logs");
    }

    @Test
    void other_workers_name_the_settings_that_lack_their_prefix() {
        ServerConfig settings = ServerConfig.load(null, List.of("process.roles=connect", "plugin.path=b"));

        assertThat(settings.workerKeysWithoutPrefix()).containsExactly("plugin.path");
    }
}
