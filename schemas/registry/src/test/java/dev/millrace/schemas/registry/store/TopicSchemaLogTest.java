package dev.millrace.schemas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.LogException.Kind;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs several logs on a real broker. */
@Tag("long")
class TopicSchemaLogTest {

    private static Broker broker;
    private static Admin admin;

    private String topic = "schemas-" + UUID.randomUUID();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs", folder.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "group.initial.rebalance.delay.ms", "0",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1")));
        admin = Admin.create(settings());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static Map<String, Object> settings() {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    private Node node() {
        return open(new Node(topic, settings(), Patience.LIMIT));
    }

    private Clients clients() {
        return new Clients(topic, TopicSchemaLogTest::settings);
    }

    private void createTopic(int partitions, String policy) throws Exception {
        admin.createTopics(Set.of(new NewTopic(topic, partitions, (short) 1).configs(Map.of("cleanup.policy", policy))))
                .all()
                .get();
    }

    /** Returns what Confluent's registry reads. */
    private List<ConsumerRecord<byte[], byte[]>> uncommittedRecords() {
        var partition = new TopicPartition(topic, 0);
        try (Consumer<byte[], byte[]> consumer = clients().consumer(IsolationLevel.READ_UNCOMMITTED)) {
            consumer.assign(Set.of(partition));
            consumer.seekToBeginning(Set.of(partition));
            long end = requireNonNull(consumer.endOffsets(Set.of(partition)).get(partition));
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Patience.LIMIT).forEach(records::add);
            }
            return records;
        }
    }

    private List<String> uncommittedEntries() {
        return uncommittedRecords().stream()
                .filter(record -> !Write.isNoop(record))
                .map(record -> Node.text(new Entry(record.key(), record.value())))
                .toList();
    }

    private static void assertRefused(ThrowingCallable call, Kind kind, String... words) {
        assertThatExceptionOfType(LogException.class)
                .isThrownBy(call)
                .withMessageContainingAll(words)
                .withMessageNotContaining("\n")
                .extracting(LogException::kind)
                .isEqualTo(kind);
    }

    @Nested
    class TheTopic {

        @Test
        void is_not_created_by_a_read_or_by_a_decision_without_entries() {
            Node node = node();

            assertThat(node.read()).isEmpty();
            assertThat(node.log().write(() -> new Decision<>(List.of(), "known")))
                    .isEqualTo("known");

            assertThat(broker.hasTopic(topic)).isFalse();
        }

        @Test
        void is_created_compacted_by_the_first_write() throws Exception {
            Node reader = node();
            reader.read();

            node().append("a");

            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            assertThat(admin.describeConfigs(Set.of(resource)).all().get().values())
                    .map(config -> config.get("cleanup.policy").value())
                    .containsExactly("compact");
            assertThat(reader.read()).containsExactly("a=1");
        }

        @Test
        void is_refused_with_two_partitions() throws Exception {
            createTopic(2, "compact");

            assertRefused(node()::read, Kind.FAILURE, topic, "2 partitions", "schemas.topic");
        }

        @Test
        void is_refused_when_it_deletes_records() throws Exception {
            createTopic(1, "compact,delete");

            assertRefused(() -> node().append("a"), Kind.FAILURE, topic, "cleanup.policy=compact,delete");
            assertThat(uncommittedRecords()).isEmpty();
        }

        @Test
        void is_refused_when_it_has_been_replaced() throws Exception {
            Node node = node();
            node.append("a");
            node.append("b");
            admin.deleteTopics(Set.of(topic)).all().get();
            createTopic(1, "compact");

            assertRefused(() -> node.append("c"), Kind.FAILURE, topic, "lost records");
        }

        @Test
        void ends_with_a_plain_record_after_the_writes() throws Exception {
            try (Node node = node()) {
                node.append("a");
            }

            var schemaTopic = new SchemaTopic(topic);
            assertThat(uncommittedRecords()).last().satisfies(record -> {
                assertThat(new String(record.key(), UTF_8)).isEqualTo("{\"keytype\":\"NOOP\",\"magic\":0}");
                assertThat(record.offset() + 1).isEqualTo(schemaTopic.end(admin, new Deadline(topic, Patience.LIMIT)));
            });
        }
    }

    @Nested
    class OneNode {

        @Test
        void passes_on_the_exception_of_a_command() {
            var refusal = new IllegalArgumentException();

            assertThatThrownBy(() -> node().log().write(() -> {
                        throw refusal;
                    }))
                    .isSameAs(refusal);
        }

        @Test
        void stores_nothing_of_a_write_with_a_record_that_is_too_large() {
            Node node = node();
            var incompressible = new byte[2 << 20];
            new Random(1).nextBytes(incompressible);
            List<Entry> entries = List.of(Node.entry("a", 1), new Entry(new byte[] {1}, incompressible));

            assertRefused(() -> node.log().write(() -> new Decision<>(entries, 1)), Kind.FAILURE, "max.message.bytes");

            assertThat(node.append("b")).isEqualTo(1);
            assertThat(node().read()).containsExactly("b=1");
        }

        @Test
        void stores_a_text_above_the_brokers_limit_for_records() {
            String name = "field ".repeat(300_000);

            node().append(name);

            assertThat(node().read()).containsExactly(name + "=1");
        }

        @Test
        void has_no_thread_when_it_is_idle() {
            Set<Thread> before = Thread.getAllStackTraces().keySet();

            node().append("a");

            await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .noneMatch(thread -> thread.getName().matches("(kafka|schemas)-.*")));
        }

        @Test
        void times_out_without_a_broker_and_still_has_its_state() {
            Map<String, Object> nowhere = Map.of("bootstrap.servers", "127.0.0.1:" + FreePorts.next());
            Node node = open(new Node(topic, nowhere, Duration.ofMillis(200)));

            assertRefused(node::read, Kind.TIMEOUT, topic);
            assertThat(node.log().readAvailable(() -> "applied")).isEqualTo("applied");
        }
    }

    /** Runs the setting {@code hook} when the broker has appended a record, before the producer can commit it. */
    public static final class AfterAppend
            implements ProducerInterceptor<byte[], byte[]>, ConsumerInterceptor<byte[], byte[]> {

        private Runnable hook = () -> {};

        @Override
        public void configure(Map<String, ?> settings) {
            hook = (Runnable) requireNonNull(settings.get("hook"));
        }

        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, @Nullable Exception failure) {
            hook.run();
        }

        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            return records; // Consumers and producers get the same settings.
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void close() {}
    }

    @Nested
    class SeveralNodes {

        /** Leaves records in an open transaction. */
        private void killWriterAfter(List<ProducerRecord<byte[], byte[]>> records) {
            Producer<byte[], byte[]> producer = clients().transactionalProducer();
            producer.initTransactions();
            producer.beginTransaction();
            records.forEach(producer::send);
            producer.flush();
            producer.close(Duration.ZERO);
        }

        private Node nodeThatPausesAfterItsFirstAppend(Runnable meanwhile) {
            var appends = new AtomicInteger();
            Runnable hook = () -> {
                if (appends.incrementAndGet() == 1) {
                    CompletableFuture.runAsync(meanwhile).join();
                }
            };
            Map<String, Object> settings = new HashMap<>(settings());
            settings.put("hook", hook);
            settings.put("interceptor.classes", AfterAppend.class.getName());
            return open(new Node(topic, settings, Patience.LIMIT));
        }

        @Test
        void give_each_id_once_and_see_each_other_s_writes() throws Exception {
            List<Node> nodes = List.of(node(), node(), node());
            List<Callable<String>> writes = IntStream.range(0, 90)
                    .<Callable<String>>mapToObj(i -> () -> {
                        String written = "s" + i + "=" + nodes.get(i % 3).append("s" + i);
                        assertThat(nodes.get((i + 1) % 3).read()).contains(written);
                        return written;
                    })
                    .toList();
            ExecutorService threads = Executors.newFixedThreadPool(9);
            opened.add(threads::shutdownNow);

            List<String> answers = new ArrayList<>();
            for (Future<String> answer : threads.invokeAll(writes)) {
                answers.add(answer.get());
            }

            assertThat(answers).map(answer -> answer.split("=")[1]).doesNotHaveDuplicates();
            assertThat(nodes).allSatisfy(node -> assertThat(node.read()).containsExactlyInAnyOrderElementsOf(answers));
            assertThat(uncommittedEntries()).hasSameElementsAs(answers);
        }

        @Test
        void a_node_that_never_waits_for_the_brokers_still_sees_the_writes_of_others() {
            Node node = node();
            node.append("a");

            node().append("b");

            await().untilAsserted(() -> assertThat(node.readAvailable()).containsExactly("a=1", "b=2"));
        }

        @Test
        void a_writer_that_pauses_after_its_decision_decides_again() {
            Node paused = node();
            Node other = node();
            var decisions = new AtomicInteger();

            int id = paused.log().write(() -> {
                Decision<Integer> decision = paused.next("a");
                if (decisions.incrementAndGet() == 2) { // The first is made without the epoch.
                    other.append("b");
                }
                return decision;
            });

            assertThat(id).isEqualTo(2);
            assertThat(uncommittedEntries()).containsExactly("b=1", "a=2");
        }

        @Test
        void a_writer_that_is_fenced_before_its_commit_gets_its_first_answer() {
            Node other = node();
            Node paused = nodeThatPausesAfterItsFirstAppend(() -> other.append("b"));

            assertThat(paused.append("a")).isEqualTo(1);

            assertThat(paused.read()).containsExactly("a=1", "b=2");
        }

        @Test
        void a_writer_commits_its_own_aborted_write_when_no_other_has() {
            Node paused = nodeThatPausesAfterItsFirstAppend(
                    () -> Epoch.take(clients(), topic).close());

            assertThat(paused.append("a")).isEqualTo(1);

            assertThat(paused.read()).containsExactly("a=1");
        }

        @Test
        void a_killed_writer_s_open_transaction_holds_up_no_reader() {
            node().append("a");
            killWriterAfter(new Write("killed", List.of(Node.entry("b", 2))).records(topic));

            assertThat(node().read()).containsExactly("a=1");
        }

        @Test
        void the_id_in_an_aborted_record_goes_to_no_other_schema() {
            Node node = node();
            node.append("a");
            killWriterAfter(new Write("killed", List.of(Node.entry("b", 2))).records(topic));

            assertThat(node.append("c")).isEqualTo(3);

            assertThat(node().read()).containsExactly("a=1", "b=2", "c=3");
            assertThat(uncommittedEntries()).containsExactly("a=1", "b=2", "b=2", "c=3");
        }

        @Test
        void half_a_write_is_not_committed() throws Exception {
            createTopic(1, "compact");
            var write = new Write("killed", List.of(Node.entry("a", 1), Node.entry("b", 2)));
            killWriterAfter(write.records(topic).subList(0, 1));

            node().append("c");

            assertThat(node().read()).containsExactly("c=1");
        }
    }

    @Nested
    class BesideAnotherRegistry {

        private void writeAsAnotherProduct(String key, String value) throws Exception {
            try (Producer<byte[], byte[]> producer = clients().plainProducer()) {
                producer.send(new ProducerRecord<>(topic, key.getBytes(UTF_8), value.getBytes(UTF_8)))
                        .get();
            }
        }

        @Test
        void the_default_topic_is_only_read_while_that_registry_runs() throws Exception {
            topic = "_schemas";
            Node node = node();
            node.append("a");

            try (var theirs = new ForeignRegistry(broker.bootstrapServers(), "their-group")) {
                assertRefused(
                        () -> node.append("b"),
                        Kind.FOREIGN_OWNER,
                        "their-group",
                        "schema.registry.url",
                        "schemas.topic",
                        "stop");
                writeAsAnotherProduct("theirs", "2");
                assertThat(node.read()).containsExactly("a=1", "theirs=2");
            }

            assertThat(node.append("b")).isEqualTo(3);
        }

        @Test
        void a_topic_of_our_own_is_written() throws Exception {
            open(new ForeignRegistry(broker.bootstrapServers(), "schema-registry"));

            assertThat(node().append("a")).isEqualTo(1);
            assertThat(node().append("b")).isEqualTo(2);
        }

        @Test
        void another_topic_is_theirs_from_the_record_that_they_write_at_their_start() throws Exception {
            Node node = node();
            node.append("a");
            writeAsAnotherProduct("{\"keytype\":\"NOOP\",\"magic\":0}", "");
            open(new ForeignRegistry(broker.bootstrapServers(), "schema-registry"));

            assertRefused(() -> node.append("b"), Kind.FOREIGN_OWNER, "schema-registry", topic);
            assertThat(uncommittedEntries()).containsExactly("a=1");
        }
    }
}
