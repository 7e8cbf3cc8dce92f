package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The route {@code /metrics} on each kind of node. */
@Tag("long")
class NodeMetricsTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "http.listeners", "http://127.0.0.1:0",
            "offsets.topic.num.partitions", "1"));

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        settings.put("log.dirs", folder.toString());
    }

    private MillraceServer start(Map<String, String> overrides) {
        return MillraceServer.start(ServerConfig.of(settings, overrides));
    }

    private static HttpResponse<String> get(MillraceServer server, String path, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(server.httpAddress().orElseThrow() + path));
        return HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void a_standalone_node_counts_a_topic_and_a_group_until_their_deletion_and_starts_no_worker() throws Exception {
        try (MillraceServer server = start(Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", server.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(
                            List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"))))
                    .all()
                    .get();
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("orders", "order")).get();
            }
            assertThatThrownBy(producer.send(new ProducerRecord<>("orders", "x".repeat(2000)))::get)
                    .hasMessageContaining("RecordTooLarge");
            admin.alterConsumerGroupOffsets(
                            "the \"billing\"", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2)))
                    .all()
                    .get();

            assertThat(get(server, "/metrics").body().lines())
                    .contains(
                            "kafka_server_brokertopicmetrics_messagesin_total{topic=\"orders\"} 5",
                            "kafka_server_brokertopicmetrics_totalproducerequests_total{topic=\"orders\"} 6",
                            "kafka_server_brokertopicmetrics_failedproducerequests_total{topic=\"orders\"} 1",
                            "kafka_topic_partition_current_offset{topic=\"orders\",partition=\"0\"} 5",
                            "kafka_consumergroup_lag{consumergroup=\"the \\\"billing\\\"\",topic=\"orders\",partition=\"0\"} 3",
                            "millrace_requests_total{listener=\"PLAINTEXT\",api=\"Produce\"} 6",
                            "millrace_request_errors_total{listener=\"PLAINTEXT\",api=\"Produce\",error=\"MESSAGE_TOO_LARGE\"} 1",
                            "kafka_controller_kafkacontroller_activecontrollercount 1");
            assertThat(get(server, "/console/api/history").body()).contains("\"timesMs\":[", "\"heapBytes\":[");
            assertThat(admin.listTopics().names().get()).containsExactly("orders");

            admin.deleteConsumerGroups(List.of("the \"billing\"")).all().get();
            admin.deleteTopics(List.of("orders")).all().get();
            await().untilAsserted(
                            () -> assertThat(get(server, "/metrics").body()).doesNotContain("orders", "billing"));
        }
    }

    @Test
    void a_broker_serves_metrics_and_the_console_and_so_does_a_registry() throws Exception {
        try (MillraceServer broker = start(Map.of("process.roles", "broker,controller"));
                MillraceServer registry =
                        start(Map.of("process.roles", "schemas", "bootstrap.servers", broker.bootstrapServers()))) {
            assertThat(get(broker, "/metrics").body()).contains("\nkafka_brokers 1\n");
            assertThat(get(broker, "/console/").statusCode()).isEqualTo(200);
            assertThat(get(broker, "/subjects").body()).contains("404", "add connect to process.roles");
            assertThat(broker.schemaRegistryUrl()).isEmpty();
            assertThat(get(registry, "/metrics").body())
                    .contains("\njvm_threads_current ")
                    .doesNotContain("kafka_brokers");
        }
    }

    @Test
    void a_controller_alone_reports_the_quorum_and_has_no_console() throws Exception {
        String address = "127.0.0.1:" + FreePorts.next();
        try (MillraceServer controller = start(Map.of(
                "process.roles",
                "controller",
                "node.id",
                "1",
                "listeners",
                "CONTROLLER://" + address,
                "controller.quorum.bootstrap.servers",
                address))) {
            await().untilAsserted(
                            () -> assertThat(get(controller, "/metrics").body().lines())
                                    .contains(
                                            "kafka_controller_kafkacontroller_activecontrollercount 1",
                                            "kafka_server_raftmetrics_current_leader 1")
                                    .noneMatch(line -> line.startsWith("kafka_brokers")));
            assertThat(get(controller, "/console/").statusCode()).isEqualTo(404);
            assertThat(controller.consoleAddress()).isEmpty();
        }
    }

    @Test
    void a_worker_reports_a_connector_of_any_name_with_its_restarts_until_its_deletion() throws Exception {
        String name = "a \"b\", c=\\ ü*";
        String label = "connector=\"a \\\"b\\\", c=\\\\ ü*\"";
        try (MillraceServer server =
                start(Map.of("connect.offset.storage.partitions", "1", "connect.plugin.discovery", "service_load"))) {
            // Without a URL, the task fails at each start.
            server.connectWorker()
                    .put(
                            name,
                            Map.of(
                                    "connector.class",
                                    RegisteringSink.class.getName(),
                                    "topics",
                                    "orders",
                                    "auto.restart.max.attempts",
                                    "1"));

            await().untilAsserted(() -> assertThat(
                            get(server, "/metrics").body().lines())
                    .contains(
                            "kafka_connect_worker_task_count 1",
                            "kafka_connect_worker_rebalance_rebalancing 0",
                            "kafka_connect_connector_connector_type{" + label + ",connector_type=\"sink\"} 1",
                            "kafka_connect_connector_task_status{" + label + ",task=\"0\",status=\"failed\"} 1",
                            "millrace_connector_restarts_total{" + label + "} 1"));
            assertThat(get(server, "/metrics").body())
                    .contains(
                            "\nkafka_producer_outgoing_byte_total{clientid=",
                            "\nkafka_consumer_incoming_byte_total{clientid=",
                            "\nkafka_admin_client_connection_count{clientid=");

            server.connectWorker().delete(name);

            await().untilAsserted(
                            () -> assertThat(get(server, "/metrics").body()).doesNotContain("ü"));
        }
    }

    @Test
    void the_login_of_a_rest_extension_guards_the_metrics() throws Exception {
        try (MillraceServer server = start(Map.of(
                        "connect.rest.extension.classes",
                        TokenExtension.class.getName(),
                        "connect.plugin.discovery",
                        "service_load"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            assertThat(get(server, "/metrics").statusCode()).isEqualTo(401);
            assertThat(get(server, "/metrics", "Token", "any").body()).contains("\nkafka_brokers 1\n");
            assertThat(admin.listTopics().names().get()).isEmpty();
        }
    }

    @Test
    void a_broker_starts_although_its_http_port_is_in_use() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                MillraceServer server = start(Map.of(
                        "process.roles",
                        "broker,controller",
                        "http.listeners",
                        "http://127.0.0.1:" + taken.getLocalPort()))) {
            assertThat(server.httpAddress()).isEmpty();
        }
    }
}
