package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.main.Millrace;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.topics.TopicChanges;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against a server with exactly-once sources. */
@Tag("long")
class RecordCommandsTest {

    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path folder;

    private static MillraceServer server;
    private static Admin admin;
    private static Map<String, Object> client;

    @BeforeAll
    static void start() {
        server = MillraceServer.start(ServerConfig.of(
                Map.of(
                        "log.dirs",
                        folder.resolve("log").toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "http.listeners",
                        "http://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "connect.exactly.once.source.support",
                        "enabled",
                        "connect.consumer.fetch.max.wait.ms",
                        "20",
                        "connect.offset.storage.partitions",
                        "1"),
                Map.of()));
        client = Map.of("bootstrap.servers", server.bootstrapServers());
        admin = Admin.create(client);
    }

    @AfterAll
    static void stop() {
        admin.close();
        server.close();
    }

    private static String run(int status, String command, String... further) {
        StringWriter text = new StringWriter();
        String[] arguments =
                Stream.concat(Stream.of(command.split(" ")), Stream.of(further)).toArray(String[]::new);
        int actual = new Millrace(new PrintWriter(text), new PrintWriter(text)).execute(arguments);
        assertThat(actual).as(text.toString()).isEqualTo(status);
        return text.toString();
    }

    private static String dlq(int status, String command) {
        return run(status, "dlq " + command, "--url", server.httpAddress().orElseThrow());
    }

    private static String preview(int status, Map<String, String> config, int records) throws IOException {
        Path file = Files.writeString(folder.resolve("connector.json"), JSON.writeValueAsString(config));
        return run(
                status,
                "preview --records " + records + " --timeout " + Patience.LIMIT.toSeconds(),
                "--bootstrap-servers",
                server.bootstrapServers(),
                file.toString());
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private static Map<String, String> connector(String name, Class<?> type, Map<String, String> own) {
        Map<String, String> config = new HashMap<>(Map.of(
                "name",
                name,
                "connector.class",
                type.getName(),
                "key.converter",
                STRINGS,
                "errors.tolerance",
                "all",
                "errors.deadletterqueue.topic.name",
                name + "-dlq"));
        config.putAll(own);
        return config;
    }

    private static Map<String, String> sink(String topic) {
        return connector(
                topic,
                ThrowingSink.class,
                Map.of("topics", topic, "value.converter", STRINGS, "password", "s3cret-word"));
    }

    private static Map<String, String> source(String topic) {
        return connector(
                topic,
                FlawedSource.class,
                Map.of(
                        "transforms",
                        "number",
                        "transforms.number.type",
                        "org.apache.kafka.connect.transforms.Cast$Key",
                        "transforms.number.spec",
                        "int32"));
    }

    private static void produce(String topic, int records) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, records).forEach(i -> producer.send(new ProducerRecord<>(topic, topic + i)));
        }
    }

    private static List<SinkRecord> written(String topic) {
        return ThrowingSink.WRITTEN.stream()
                .filter(record -> record.topic().equals(topic))
                .toList();
    }

    @Test
    void one_bad_record_of_3000_is_set_aside_and_replayed_once_after_the_fix() throws Exception {
        produce("orders", 3_000);
        ThrowingSink.REFUSED.add("orders1717");
        Map<String, String> config = sink("orders");
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        config.put("consumer.override.max.poll.records", "3000");
        server.connectWorker().put("orders", config);
        until(() -> written("orders").size() == 2_999);
        until(() -> dlq(0, "list orders").contains("1 pending"));
        assertThat(dlq(0, "show orders 0:0")).contains("value: orders1717", "TASK_PUT", "refused with");
        assertThat(preview(0, sink("orders-dlq"), 5))
                .contains("records: 1,", "refused with")
                .doesNotContain("s3cret");

        assertThat(dlq(0, "replay orders")).contains("1 replayed");
        until(() -> dlq(0, "list orders").contains("1 pending, 1 replayed"));
        ThrowingSink.REFUSED.remove("orders1717");
        assertThat(dlq(0, "replay orders")).contains("1 replayed");
        until(() -> written("orders").size() == 3_000);

        assertThat(dlq(0, "replay orders 0:0 0:1")).contains("0 replayed");
        assertThat(dlq(1, "replay orders 0:9")).contains("has no dead letter 0:9");
        assertThat(written("orders"))
                .extracting(SinkRecord::kafkaOffset)
                .doesNotHaveDuplicates()
                .endsWith(1_717L);
        assertThat(written("orders")).allMatch(record -> record.headers().isEmpty());
        var orders = new TopicPartition("orders", 0);
        assertThat(admin.listOffsets(Map.of(orders, OffsetSpec.latest()))
                        .partitionResult(orders)
                        .get()
                        .offset())
                .isEqualTo(3_000);
    }

    @Test
    void a_source_sets_records_aside_in_every_stage_and_replays_those_that_are_fixed() throws Exception {
        admin.createTopics(List.of(new NewTopic("events", 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "max.message.bytes", "2000000"))))
                .all()
                .get();
        Map<String, String> config = source("events");
        server.connectWorker().put("events", config);
        until(() -> dlq(0, "list events").contains("5 pending"));
        assertThat(dlq(0, "list events"))
                .containsSubsequence(
                        "TRANSFORMATION", "max.request.size", "has no key", "after.max.ms", "VALUE_CONVERTER");

        config.put("transforms.number.spec", "string");
        config.put("producer.override.max.request.size", "2000000");
        server.connectWorker().put("events", config);

        assertThat(dlq(1, "replay events")).contains("2 replayed, 3 failed");
        assertThat(dlq(1, "replay events")).contains("0 replayed, 3 failed");
        assertThat(preview(0, sink("events"), 10))
                .containsSubsequence("first", "last", "no number", "xxx", "records: 4,");
    }

    @Test
    void a_preview_prints_each_stage_and_commits_nothing() throws Exception {
        assertThat(preview(1, source("previewed"), 2))
                .containsSubsequence(
                        "poll", "first", "transform number", "convert", "payload", "record 2", "error", "failed: 1");

        assertThat(FlawedSource.COMMITTED).doesNotContain("previewed");
        assertThat(preview(1, sink("previewed"), 1)).contains("no topic matches 'previewed'");
    }

    @Test
    void a_preview_fails_when_the_source_still_waits_for_its_system() throws IOException {
        Map<String, String> config = connector("down", FlawedSource.class, Map.of("unreachable", "true"));
        Path file = Files.writeString(folder.resolve("down.json"), JSON.writeValueAsString(config));

        assertThat(run(1, "preview --timeout 1", "--bootstrap-servers", server.bootstrapServers(), file.toString()))
                .contains("connector down: ", "within 1 s", "raise --timeout");
    }

    @Test
    void a_data_file_in_place_of_a_connector_file_is_answered_with_the_commands_for_data() throws IOException {
        Path file = Files.writeString(folder.resolve("orders.csv"), "id,total\n1,2\n");

        assertThat(run(1, "diff", file.toString(), "--url", server.httpAddress().orElseThrow())
                        .lines())
                .singleElement()
                .asString()
                .contains("takes a connector file", "millrace preview", "millrace copy");
    }

    private static String test(int status, String input, String expect) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                connectors:
                  table:
                    connector.class: dev.millrace.cli.command.ThrowingSink
                    topics: orders
                    transforms: cast
                    transforms.cast.type: org.apache.kafka.connect.transforms.Cast$Value
                    transforms.cast.spec: id:int32
                tests:
                  - {name: casts, connector: table, input: %s, expect: %s}
                """.formatted(input, expect));
        return run(status, "test", file.toString());
    }

    @Test
    void a_test_passes_with_the_expected_record_or_error() throws IOException {
        assertThat(test(
                        0,
                        "{value: {id: '7', land: NO, zip: 0123}}",
                        "{topic: orders, value: {id: 7, land: 'NO', zip: '0123'}}"))
                .contains("failed: 0");
        assertThat(test(
                        0,
                        "{value: {p: 1.5, d: 2026-01-02}, value.schema: {p: decimal(2), d: date}}",
                        "{value: {p: 1.50, d: 2026-01-02}, value.schema: {p: decimal(2), d: date}}"))
                .contains("failed: 0");
        assertThat(test(0, "{value: {id: seven}}", "{error: seven}")).contains("failed: 0");
    }

    @Test
    void a_test_names_the_line_of_a_difference_or_mistake() throws IOException {
        assertThat(test(1, "{value: {id: '7', more: 1}}", "{value: {id: '7'}}"))
                .contains(":10: value.id: expected \"7\", got 7", "value.more: expected nothing");
        assertThat(test(1, "{value: {id: 7}}", "dropped")).contains("expected no record");
        assertThat(test(1, "{value: {id: 7}}", "{valeu: 1}")).contains(":10: unknown key 'valeu'");
        assertThat(test(1, "{value: {id: 7}}", "{}")).contains("expect takes");
    }

    /** Sends each change twice, as a client does whose first answer is late. */
    private static final class RepeatingAdmin extends ForwardingAdmin {
        RepeatingAdmin() {
            super(client);
        }

        @Override
        public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
            until(super.createTopics(topics, options).all()::isDone);
            return super.createTopics(topics, options);
        }

        @Override
        public DeleteTopicsResult deleteTopics(TopicCollection topics, DeleteTopicsOptions options) {
            until(super.deleteTopics(topics, options).all()::isDone);
            return super.deleteTopics(topics, options);
        }
    }

    @Test
    void a_change_of_a_topic_succeeds_though_the_client_repeats_its_request() {
        try (var cluster = new ClusterClient(new RepeatingAdmin(), "", failure -> Optional.empty(), Patience.LIMIT)) {
            var changes = new TopicChanges(cluster, false);

            assertThat(changes.create("repeated", 3, null, Map.of()).partitions())
                    .isEqualTo(3);
            assertThatThrownBy(() -> changes.create("repeated", 3, null, Map.of()))
                    .hasMessageContaining("already exists");
            until(() -> cluster.topicNames().contains("repeated"));
            assertThat(changes.delete(List.of("repeated"))).hasSize(1);
        }
    }
}
