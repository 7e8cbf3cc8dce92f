package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerConfigTest {

    @TempDir
    Path folder;

    @Test
    void without_a_file_all_roles_are_there() {
        assertThat(ServerConfig.load(null, List.of()).roles()).containsExactly(Role.values());
    }

    @Test
    void a_node_without_a_file_does_not_wait_for_more_members_of_a_group() throws IOException {
        String delay = "group.initial.rebalance.delay.ms";
        assertThat(ServerConfig.load(null, List.of()).broker()).containsEntry(delay, "0");
        assertThat(ServerConfig.load(null, List.of(delay + "=5")).broker()).containsEntry(delay, "5");
        Path file = Files.writeString(folder.resolve("server.properties"), "node.id=1\n");
        assertThat(ServerConfig.load(file, List.of()).broker()).doesNotContainKey(delay);
    }

    @Test
    void a_file_is_in_UTF_8_or_as_Java_writes_properties() throws IOException {
        String text = "# für Köln\nlog.dirs=/größe\nnode.id=\\u0031\n";
        Path file = folder.resolve("server.properties");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
            Files.write(file, text.getBytes(charset));
            assertThat(ServerConfig.load(file, List.of()).broker())
                    .containsEntry("log.dirs", "/größe")
                    .containsEntry("node.id", "1");
        }
        Files.writeString(file, "\uFEFFnode.id=2");
        assertThat(ServerConfig.load(file, List.of()).broker()).containsEntry("node.id", "2");
    }

    @Test
    void a_file_can_name_its_own_folder() throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "log.dirs=${config.dir}/data\n");

        assertThat(ServerConfig.load(file, List.of()).broker()).containsEntry("log.dirs", folder + "/data");
    }

    @Test
    void an_override_goes_before_the_file() throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "node.id=1\nnum.partitions = 3\n");
        assertThat(ServerConfig.load(file, List.of("node.id=7")).broker())
                .containsEntry("node.id", "7")
                .containsEntry("num.partitions", "3");
    }

    @Test
    void settings_go_to_the_part_that_they_belong_to() {
        var config = ServerConfig.of(
                Map.of(
                        "log.dirs", "/d",
                        "connect.group.id", "g",
                        "http.listeners", "http://127.0.0.1:1",
                        "http.allowed.hosts", "connect.example.com",
                        "bootstrap.servers", "b:1"),
                Map.of());
        assertThat(config.broker())
                .containsEntry("log.dirs", "/d")
                .doesNotContainKeys("connect.group.id", "http.listeners", "http.allowed.hosts", "bootstrap.servers");
        assertThat(config.connect()).isEqualTo(Map.of("group.id", "g"));
        assertThat(config.bootstrapServers()).isEqualTo("b:1");
    }

    @Test
    void kafkas_own_roles_make_a_bare_broker() {
        var config = ServerConfig.of(Map.of("process.roles", "broker,controller"), Map.of());
        assertThat(config.roles()).containsExactly(Role.BROKER, Role.CONTROLLER);
    }

    @Test
    void an_unknown_role_is_named() {
        assertThatThrownBy(() -> ServerConfig.of(Map.of("process.roles", "broker,worker"), Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessage("process.roles: 'worker' is none of broker, controller, connect, schemas");
    }

    @Test
    void a_missing_file_is_named() {
        assertThatThrownBy(() -> ServerConfig.load(folder.resolve("nowhere.properties"), List.of()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("nowhere.properties");
    }

    @Test
    void an_override_without_a_value_is_refused() {
        assertThatThrownBy(() -> ServerConfig.load(null, List.of("node.id")))
                .isInstanceOf(UserError.class)
                .hasMessage("--override node.id: expected key=value");
    }

    @Test
    void a_value_with_a_placeholder_of_its_own_stays_as_it_is() {
        assertThat(ServerConfig.of(Map.of("connect.x", "${env:HOME}"), Map.of()).connect())
                .containsEntry("x", "${env:HOME}");
    }

    @Test
    void an_http_listener_is_a_url_with_a_port() {
        assertThat(HttpListener.parse("http://127.0.0.1:8083")).isEqualTo(new HttpListener("127.0.0.1", 8083));
        assertThat(HttpListener.parse("http://:8083")).isEqualTo(new HttpListener("0.0.0.0", 8083));
        assertThat(HttpListener.parse("http://my_host:8083/")).isEqualTo(new HttpListener("my_host", 8083));
        assertThat(HttpListener.parse("http://[::1]:8083")).isEqualTo(new HttpListener("[::1]", 8083));
        for (String wrong : List.of(
                "127.0.0.1:8083", "ftp://h:1", "http://h", "http://h:x", "http://h:70000", "http://a:1,http://b:2")) {
            assertThatThrownBy(() -> HttpListener.parse(wrong))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("http.listeners: '" + wrong + "'");
        }
    }
}
