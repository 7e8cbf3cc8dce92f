package dev.millrace.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerAccessTest {

    /** The responses are the first bytes with which Apache Kafka's listeners answer the probe. */
    @ParameterizedTest
    @CsvSource({
        "15030300020250,           PLAINTEXT,      expect TLS",
        "15030300020250,           SSL,            may expect a login",
        "15030300020250,           SASL_SSL,       no mismatch",
        "00000011000000000021,     PLAINTEXT,      expect a login",
        "00000011000000000021,     SASL_SSL,       do not speak TLS: set security.protocol=SASL_PLAINTEXT",
        "00000011000000000021,     SASL_PLAINTEXT, no mismatch",
        "0000000a000000000022,     SSL,            do not speak TLS: set security.protocol=PLAINTEXT",
        "0000000a000000000022,     PLAINTEXT,      no mismatch"
    })
    void explains_a_timeout_by_the_security_of_the_listener(String response, String protocol, String expected)
            throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(new FutureTask<>(() -> {
                        try (Socket client = listener.accept()) {
                            client.getOutputStream().write(HexFormat.of().parseHex(response));
                            return client.getInputStream().readAllBytes();
                        }
                    }))
                    .start();
            var access =
                    BrokerAccess.of("127.0.0.1:" + listener.getLocalPort()).with(Map.of("security.protocol", protocol));

            assertThat(access.refusal(new TimeoutException()).orElse("no mismatch"))
                    .contains(expected);
        }
    }

    @Test
    void does_not_quote_a_malformed_login() {
        var access = BrokerAccess.of("127.0.0.1:1")
                .with(Map.of(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN",
                        "sasl.jaas.config", "Plain required username=ada password=two words;"));

        assertThatThrownBy(() -> access.admin(Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("sasl.jaas.config is missing or malformed")
                .hasMessageNotContaining("words")
                .hasNoCause();
    }
}
