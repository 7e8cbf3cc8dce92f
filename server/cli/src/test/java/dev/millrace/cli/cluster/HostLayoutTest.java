package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.cli.secure.Hosts;
import dev.millrace.cli.secure.SecuredNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostLayoutTest {

    private static List<SecuredNode> nodes(String... hosts) {
        return new HostLayout(Stream.of(hosts).map(Hosts::parse).toList(), 9092, 8083).nodes();
    }

    @Test
    void nodes_on_their_own_hosts_have_the_same_ports_on_all_addresses() {
        assertThat(nodes("a.test", "B.test,10.0.0.2", "fd00::3")
                        .get(1)
                        .settings()
                        .lines())
                .contains(
                        "listeners=SASL_SSL://:9092,CONTROLLER_SSL://:9093,SSL://:9094",
                        "advertised.listeners=SASL_SSL://b.test:9092,CONTROLLER_SSL://b.test:9093,SSL://b.test:9094",
                        "controller.quorum.bootstrap.servers=a.test:9093,b.test:9093,[fd00::3]:9093",
                        "http.listeners=https://0.0.0.0:8083",
                        "min.insync.replicas=2");
    }

    @Test
    void nodes_on_loopback_stay_there_and_get_ports_and_folders_of_their_own() {
        assertThat(nodes("localhost", "127.0.0.1").get(1).settings().lines())
                .contains(
                        "process.roles=broker,connect",
                        "listeners=SASL_SSL://127.0.0.1:9095,SSL://127.0.0.1:9097",
                        "http.listeners=https://127.0.0.1:8084",
                        "log.dirs=data-2");
    }

    @Test
    void a_loopback_node_is_refused_beside_other_machines() {
        assertThatThrownBy(() -> nodes("localhost", "b.test")).hasMessageContaining("loopback");
    }

    @ParameterizedTest
    @ValueSource(ints = {9094, 65_536})
    void a_port_for_https_must_be_free(int port) {
        assertThatThrownBy(() -> new HostLayout(List.of(List.of("a.test")), 9092, port))
                .hasMessageContaining("--http-port");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a.test:9092", "a_b", "*.test", "0.0.0.0", "::", "10.0.0.256", "a.test,", "a b", "-a"})
    void a_name_that_no_certificate_can_have_is_refused(String host) {
        assertThatThrownBy(() -> nodes(host)).hasMessageContaining("is no host");
    }
}
