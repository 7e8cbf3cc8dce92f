package dev.millrace.connect.worker.offset;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class SinkGroupTest {
    @Test
    void the_lag_fails_quickly_while_the_brokers_do_not_answer() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var clients = new Clients(
                    WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:" + silent.getLocalPort())),
                    new AllConnectorClientConfigOverridePolicy());
            var owner = new Clients.Owner(
                    new TaskId("rows", 0), ConnectorType.SINK, MemorySinkConnector.class, Map.of("topics", "rows"));
            Admin admin = clients.storageAdmin();
            try (var group = new SinkGroup(clients, admin, owner)) {
                assertThatThrownBy(group::lag).hasMessageEndingWith("connect-rows: no answer for 1 s");
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }
}
