package dev.millrace.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ListenerProbeTest {
    @Test
    void leaves_out_a_silent_address_and_keeps_a_malformed_one_for_the_client_to_report() throws IOException {
        try (var frozen = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(ListenerProbe.withoutSilent("127.0.0.1:" + frozen.getLocalPort() + ",no-port"))
                    .isEqualTo("no-port");
        }
    }
}
