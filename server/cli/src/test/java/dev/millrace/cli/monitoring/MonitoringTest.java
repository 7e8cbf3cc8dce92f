package dev.millrace.cli.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.command.CountingSource;
import dev.millrace.cli.command.DeployedSink;
import dev.millrace.cli.command.SlotSource;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus scrapes three nodes with the shipped config. The first node is also the controller and the worker. */
@Tag("long")
class MonitoringTest {

    private static final int NODES = 3;
    private static final int RECORDS_PER_PARTITION = 100;
    private static final int COMMITTED = 40;

    /** Their hashes select each partition of the offsets topic, so each node coordinates one of them. */
    private static final List<String> GROUPS = List.of("group-0", "group-1", "group-2");

    private static final String PIPELINE = """
            name: shop
            topics: {rows: {partitions: 1}, copies: {partitions: 1}}
            connectors:
              source: {connector.class: %s, to: rows, count: 10}
              sink: {connector.class: %s, topics: copies}
              mirror: {connector.class: %s, mirror.enable: true, connection.url: shop}
            jobs:
              copy: {class: %s}
            """.formatted(
                    CountingSource.class.getName(),
                    DeployedSink.class.getName(),
                    SlotSource.class.getName(),
                    Copy.class.getName());

    private static final Deque<MillraceServer> nodes = new ArrayDeque<>();
    private static Prometheus prometheus;

    public static final class Copy implements KafkaJob {
        @Override
        public Topology build(JobContext context, Properties config) {
            var builder = new StreamsBuilder();
            builder.stream("rows", Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                    .to("copies", Produced.with(Serdes.ByteArray(), Serdes.ByteArray()));
            return builder.build(config);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        List<String> targets = Stream.generate(() -> "127.0.0.1:" + FreePorts.next())
                .limit(NODES)
                .toList();
        prometheus = new Prometheus(folder, targets);
        String controller = "127.0.0.1:" + FreePorts.next();
        for (int id = 1; id <= NODES; id++) {
            nodes.push(startNode(id, controller, targets.get(id - 1), folder));
        }
        produceAndCommit(Map.of("bootstrap.servers", nodes.getLast().bootstrapServers()));
        var out = new StringWriter();
        Path pipeline = Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
        int status = new Millrace(new PrintWriter(out), new PrintWriter(out))
                .execute("apply", pipeline.toString(), "--settle", "0", "--url", "http://" + targets.get(0));
        assertThat(status).as("%s", out).isZero();
    }

    private static MillraceServer startNode(int id, String controller, String http, Path folder) {
        Map<String, String> own = Map.of(
                "node.id",
                Integer.toString(id),
                "process.roles",
                id == 1 ? "broker,controller,connect" : "broker",
                "listeners",
                "PLAINTEXT://127.0.0.1:0" + (id == 1 ? ",CONTROLLER://" + controller : ""),
                "controller.quorum.auto.join.enable",
                Boolean.toString(id == 1),
                "http.listeners",
                "http://" + http,
                "log.dirs",
                folder.resolve("node-" + id).toString());
        Map<String, String> common = Map.of(
                "controller.quorum.bootstrap.servers", controller,
                "broker.heartbeat.interval.ms", "100",
                "group.initial.rebalance.delay.ms", "0",
                "offsets.topic.num.partitions", Integer.toString(NODES),
                "transaction.state.log.num.partitions", "1",
                "connect.offset.storage.partitions", "1",
                "connect.status.storage.partitions", "1",
                "connect.plugin.discovery", "service_load");
        return MillraceServer.start(ServerConfig.of(common, own));
    }

    /** Each node leads a partition of the topic. */
    private static void produceAndCommit(Map<String, Object> address) throws Exception {
        try (Admin admin = Admin.create(address);
                var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
            admin.createTopics(List.of(new NewTopic("orders", replicas))).all().get();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (int partition : replicas.keySet()) {
                for (int i = 0; i < RECORDS_PER_PARTITION; i++) {
                    producer.send(new ProducerRecord<>("orders", partition, null, "order"));
                }
                offsets.put(new TopicPartition("orders", partition), new OffsetAndMetadata(COMMITTED));
            }
            producer.flush();
            for (String group : GROUPS) {
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
            }
            assertThatThrownBy(admin.deleteTopics(List.of("missing")).all()::get)
                    .hasMessageContaining("UnknownTopic");
        }
    }

    @AfterAll
    static void stop() {
        prometheus.close();
        nodes.forEach(MillraceServer::close);
    }

    private static void awaitValue(String query, double expected) {
        await().pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(prometheus.query(query)).as(query).containsExactly(expected));
    }

    private static void awaitData(String query) {
        await().pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
    }

    @Test
    void every_query_of_the_dashboard_returns_data() throws IOException {
        JsonNode dashboard = new ObjectMapper()
                .readTree(Prometheus.CONFIG.resolve("dashboard.json").toFile());
        List<String> variables = dashboard.get("templating").findValuesAsText("query").stream()
                .filter(query -> query.startsWith("label_values"))
                .map(query -> query.replaceFirst("label_values\\((.*), \\w+\\)", "$1"))
                .toList();

        assertThat(variables).isNotEmpty();
        assertThat(dashboard.findValuesAsText("expr")).isNotEmpty();
        Stream.concat(variables.stream(), dashboard.findValuesAsText("expr").stream())
                .map(query -> query.replace("$job", "millrace")
                        .replace("$node", ".*")
                        .replace("$topic", ".*")
                        .replace("$__rate_interval", "1m"))
                .forEach(MonitoringTest::awaitData);
    }

    @Test
    void the_one_instance_of_the_exporter_has_the_whole_cluster_once() {
        String orders = "{instance=\"millrace\", topic=\"orders\"}";

        awaitValue("sum(kafka_brokers)", NODES);
        awaitValue("sum by (topic) (kafka_topic_partitions" + orders + ")", NODES);
        awaitValue("sum(kafka_topic_partition_in_sync_replica" + orders + ")", NODES * NODES);
        awaitValue("sum(kafka_topic_partition_current_offset" + orders + ")", NODES * RECORDS_PER_PARTITION);
        awaitValue("sum(kafka_consumergroup_current_offset" + orders + ")", GROUPS.size() * NODES * COMMITTED);
        awaitData("sum by (topic) (rate(kafka_topic_partition_current_offset" + orders + "[1m]))");
        awaitData("sum by (consumergroup) (delta(kafka_consumergroup_current_offset" + orders + "[5m]))");
    }

    @Test
    void a_coordinator_knows_the_lag_in_the_partitions_of_other_leaders() {
        for (String group : GROUPS) {
            String labels = "{consumergroup=\"" + group + "\"}";
            awaitValue("sum(kafka_consumergroup_lag" + labels + ")", NODES * (RECORDS_PER_PARTITION - COMMITTED));
            awaitValue("kafka_consumergroup_lag_sum" + labels, NODES * (RECORDS_PER_PARTITION - COMMITTED));
        }
    }

    @Test
    void the_series_of_brokers_and_quorum_have_the_labels_of_strimzi() {
        String cluster = "namespace=\"millrace\", strimzi_io_cluster=\"millrace\", strimzi_io_name=\"millrace-kafka\","
                + " kubernetes_pod_name=~\"millrace-.*\", container=\"kafka\"";

        awaitValue("count(kafka_server_replicamanager_leadercount{" + cluster + "})", NODES);
        awaitValue("sum(kafka_controller_kafkacontroller_activecontrollercount{" + cluster + "})", 1);
        awaitValue(
                "sum(kafka_server_brokertopicmetrics_messagesin_total{topic=\"orders\", " + cluster + "})",
                NODES * RECORDS_PER_PARTITION);
        awaitValue("count(kafka_log_log_size{topic=\"orders\", " + cluster + "} > 0)", NODES * NODES);
        awaitValue("count(kafka_server_raftmetrics_current_leader{" + cluster + "} == 1)", NODES);
        awaitValue("sum(kafka_server_raftmetrics_current_state{current_state=\"observer\"})", NODES - 1);
        awaitValue("count(kafka_server_raftchannelmetrics_incoming_byte_total > 0)", NODES - 1);
    }

    @Test
    void replication_does_not_count_as_bytes_out() {
        awaitValue("count(kafka_server_brokertopicmetrics_totalfetchrequests_total{topic=\"orders\"} > 0)", NODES);
        awaitValue("sum(kafka_server_brokertopicmetrics_bytesout_total{topic=\"orders\"})", 0);
        awaitData(
                "sum(kafka_server_brokertopicmetrics_bytesout_total{topic=\"rows\"}) >= sum(kafka_server_brokertopicmetrics_bytesin_total{topic=\"rows\"}) > 0");
    }

    @Test
    void the_alerts_name_series_that_exist_and_stay_silent() throws IOException {
        awaitValue("sum(up)", NODES);
        List<String> names = Pattern.compile("\\b(kafka|millrace)_\\w+")
                .matcher(Files.readString(Prometheus.CONFIG.resolve("alerts.yml")))
                .results()
                .map(MatchResult::group)
                .toList();

        assertThat(names).isNotEmpty();
        names.forEach(MonitoringTest::awaitData);
        await().untilAsserted(() -> {
            assertThat(prometheus.get("rules").findValuesAsText("health")).containsOnly("ok");
            assertThat(prometheus.get("alerts").get("alerts")).isEmpty();
        });
    }
}
