package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnListenerTest {

    private static final Map<String, String> KAFKA_FILE =
            Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "SCRAM-SHA-512");

    @ParameterizedTest
    @CsvSource({
        "PLAINTEXT, '',            'h:4,h:5'",
        "SSL,       '',            h:3",
        "sasl_ssl,  SCRAM-SHA-512, h:2",
        "SASL_SSL,  PLAIN,         h:1"
    })
    void the_clients_use_the_listener_that_fits_and_the_nodes_one_last(
            String protocol, String mechanism, String expected) {
        ServerConfig settings = ServerConfig.of(
                Map.of(
                        "inter.broker.listener.name", "nodes",
                        "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                        "listener.name.nodes.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512"),
                Map.of("connect.security.protocol", protocol, "connect.sasl.mechanism", mechanism));
        var listener = new OwnListener(
                settings,
                List.of(
                        new Endpoint("NODES", SecurityProtocol.SASL_SSL, "h", 1),
                        new Endpoint("CLIENTS", SecurityProtocol.SASL_SSL, "h", 2),
                        new Endpoint("SSL", SecurityProtocol.SSL, "h", 3),
                        new Endpoint("A", SecurityProtocol.PLAINTEXT, "h", 4),
                        new Endpoint("B", SecurityProtocol.PLAINTEXT, "h", 5)));

        assertThat(listener.addresses()).isEqualTo(expected);
    }

    @Test
    void a_broker_without_security_leaves_the_protocol_to_the_clients() {
        var listener = new OwnListener(
                ServerConfig.of(Map.of("connect.security.protocol", "SSL"), Map.of()),
                List.of(new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "proxy", 1)));

        assertThat(listener.addresses()).isEqualTo("proxy:1");
    }

    @Test
    void the_file_of_a_secured_kafka_starts_a_broker_alone() {
        assertThat(MillraceServer.withDefaultRoles(ServerConfig.of(KAFKA_FILE, Map.of()))
                        .roles())
                .containsExactly(Role.BROKER, Role.CONTROLLER);
    }

    @Test
    void a_worker_without_a_login_stops_the_start() {
        assertThatThrownBy(() -> MillraceServer.check(
                        ServerConfig.of(KAFKA_FILE, Map.of("process.roles", "broker,controller,connect"))))
                .hasMessageContainingAll("SASL_PLAINTEXT with SCRAM-SHA-512", "set connect.security.protocol");
    }

    @Test
    void a_malformed_login_stops_the_start_and_is_not_quoted() {
        assertThatThrownBy(() -> MillraceServer.check(ServerConfig.of(
                        Map.of("connect.sasl.jaas.config", "Plain required username=ada password=two words;"),
                        Map.of())))
                .hasMessageStartingWith("connect.sasl.jaas.config is missing or malformed")
                .hasMessageNotContaining("words");
    }
}
