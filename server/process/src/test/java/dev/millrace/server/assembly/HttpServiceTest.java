package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.Patience;
import dev.millrace.testing.RegistryCalls;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry in a running server. */
@Tag("long")
class HttpServiceTest {

    private final Map<String, String> broker = new HashMap<>(Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1"));

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        broker.put("log.dirs", folder.toString());
    }

    private MillraceServer start(Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>(broker);
        settings.put("http.listeners", "http://127.0.0.1:0");
        return MillraceServer.start(ServerConfig.of(settings, overrides));
    }

    @Test
    void the_registry_keeps_its_schemas_in_the_topic_and_starts_no_worker() throws Exception {
        try (MillraceServer server = start(Map.of())) {
            assertThat(new RegistryCalls(server.schemaRegistryUrl().orElseThrow())
                            .register("orders", "Order")
                            .body())
                    .contains("\"id\":1");
        }
        try (MillraceServer server = start(Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            assertThat(new RegistryCalls(server.schemaRegistryUrl().orElseThrow())
                            .get("/schemas/ids/1")
                            .body())
                    .contains("Order");
            assertThat(admin.listTopics().names().get()).containsExactly("_schemas");
        }
    }

    @Test
    void the_role_schemas_needs_only_the_address_of_a_cluster() throws Exception {
        try (Broker cluster = Broker.start(BrokerConfig.parse(broker));
                MillraceServer server = start(Map.of(
                        "process.roles", "schemas",
                        "bootstrap.servers", cluster.bootstrapServers(),
                        "schemas.topic", "mine"))) {
            RegistryCalls calls = new RegistryCalls(server.schemaRegistryUrl().orElseThrow());

            assertThat(calls.register("orders", "Order").statusCode()).isEqualTo(200);
            assertThat(cluster.hasTopic("mine")).isTrue();
            assertThat(calls.get("/").body()).isEqualTo("{}");
            assertThat(calls.get("/connectors").body()).contains("404", "add connect to process.roles");
        }
    }

    @Test
    void the_role_schemas_without_a_cluster_is_refused() {
        assertThatThrownBy(() -> start(Map.of("process.roles", "schemas")))
                .hasMessageContaining("set bootstrap.servers");
    }

    @Test
    void the_further_listener_serves_the_same_registry_and_nothing_else() throws Exception {
        try (MillraceServer server = start(Map.of("schemas.listeners", "http://127.0.0.1:0"))) {
            var further = new RegistryCalls(server.schemasAddress().orElseThrow());
            further.register("orders", "Order");

            assertThat(new RegistryCalls(server.schemaRegistryUrl().orElseThrow())
                            .get("/subjects")
                            .body())
                    .isEqualTo("[\"orders\"]");
            assertThat(further.get("/connectors").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void another_registry_takes_the_place_of_the_own() throws Exception {
        try (MillraceServer server = start(Map.of("schema.registry.url", "http://theirs.invalid:8081"))) {
            assertThat(server.schemaRegistryUrl()).contains("http://theirs.invalid:8081");
            assertThat(new RegistryCalls(server.httpAddress().orElseThrow())
                            .register("orders", "Order")
                            .statusCode())
                    .isEqualTo(421);
        }
    }

    @Test
    void tasks_can_use_the_registry_until_they_have_stopped() {
        try (MillraceServer server = start(Map.of(
                "connect.task.shutdown.graceful.timeout.ms", Integer.toString(Patience.LIMIT_MS),
                "connect.offset.storage.partitions", "1",
                "connect.plugin.discovery", "service_load"))) {
            server.connectWorker()
                    .put(
                            "sink",
                            Map.of(
                                    "connector.class", RegisteringSink.class.getName(),
                                    "topics", "orders",
                                    "url", server.schemaRegistryUrl().orElseThrow()));
            await().until(() -> !RegisteringSink.STATUSES.isEmpty());
        }

        assertThat(RegisteringSink.STATUSES).containsExactly(200, 200);
    }
}
