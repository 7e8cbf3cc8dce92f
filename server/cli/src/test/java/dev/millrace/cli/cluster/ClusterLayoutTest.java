package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterLayoutTest {

    @ParameterizedTest
    @CsvSource({"1,1", "2,1", "3,3", "4,3", "5,5", "8,5"})
    void writes_valid_settings_with_an_odd_number_of_voters(int nodes, int voters, @TempDir Path folder)
            throws IOException {
        var layout = new ClusterLayout(nodes, 41_000, null, false);
        List<ServerConfig> all = new ArrayList<>();
        for (int id : layout.ids()) {
            all.add(ServerConfig.load(Files.writeString(folder.resolve("settings"), layout.settings(id)), List.of()));
        }

        assertThat(all)
                .allSatisfy(MillraceServer::check)
                .filteredOn(node -> node.has(Role.CONTROLLER))
                .hasSize(voters);
    }

    @ParameterizedTest
    @ValueSource(ints = {40_998, 41_005, 65_534})
    void refuses_ports_for_schemas_that_are_taken_or_too_high(int port) {
        assertThatThrownBy(() -> new ClusterLayout(3, 41_000, new HttpPorts(port, HttpPorts.Kind.SCHEMAS), false))
                .hasMessageStartingWith("--schemas-port " + port);
    }

    @Test
    void gives_each_broker_the_next_free_port_for_http() {
        ClusterLayout layout = ClusterLayout.DEFAULT.withDefaultHttp(port -> port != 9405);

        assertThat(layout.settings(2).lines())
                .contains("process.roles=broker,controller", "http.listeners=http://127.0.0.1:9407");
        assertThat(layout.urls(HttpPorts.Kind.WORKERS, HttpPorts.Kind.SCHEMAS)).isNull();
    }

    @Test
    void does_without_http_at_the_end_of_the_ports() {
        assertThat(new ClusterLayout(3, 65_530, null, false)
                        .withDefaultHttp(port -> true)
                        .http())
                .isNull();
    }

    @Test
    void gives_each_node_a_worker_on_request() {
        assertThat(new ClusterLayout(3, 41_000, new HttpPorts(42_000, HttpPorts.Kind.WORKERS), false)
                        .settings(2)
                        .lines())
                .contains("process.roles=broker,controller,connect", "http.listeners=http://127.0.0.1:42001");
    }
}
