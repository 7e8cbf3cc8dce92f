package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MillraceServerTest {

    private static final Map<String, String> IN_CLUSTER = Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:41000,CONTROLLER://127.0.0.1:41001",
            "controller.quorum.bootstrap.servers", "127.0.0.1:41001,127.0.0.1:41003,127.0.0.1:41005");

    private static Set<Role> roles(Map<String, String> file, Map<String, String> overrides) {
        return MillraceServer.withDefaultRoles(ServerConfig.of(file, overrides)).roles();
    }

    @Test
    void a_standalone_node_has_a_worker_by_default() {
        assertThat(roles(Map.of(), Map.of())).contains(Role.CONNECT);
    }

    @Test
    void a_node_of_a_cluster_has_no_worker_by_default() {
        assertThat(roles(IN_CLUSTER, Map.of())).containsExactly(Role.BROKER, Role.CONTROLLER);
    }

    @Test
    void a_node_of_a_cluster_has_a_worker_on_request() {
        assertThat(roles(IN_CLUSTER, Map.of("process.roles", "broker,controller,connect")))
                .contains(Role.CONNECT);
    }
}
