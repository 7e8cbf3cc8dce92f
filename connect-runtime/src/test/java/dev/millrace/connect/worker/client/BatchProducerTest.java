package dev.millrace.connect.worker.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.rows.producer.OpenBatches;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares with Kafka's own producer, on a real broker. */
class BatchProducerTest {

    private static final int PARTITIONS = 3;
    private static final int BATCH_BYTES = 4_000;

    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs",
                folder.toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "transaction.state.log.num.partitions",
                "1")));
        try (Admin admin = admin()) {
            admin.createTopics(List.of(
                            new NewTopic("kafkas", PARTITIONS, (short) 1),
                            new NewTopic("bulk", PARTITIONS, (short) 1),
                            new NewTopic("keyless", PARTITIONS, (short) 1),
                            new NewTopic("narrow", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"))))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void commits_and_aborts_the_records_of_kafkas_producer_in_the_same_partitions_and_order() throws Exception {
        try (var kafkas = ClientFactory.producer(producer(Map.of("transactional.id", "kafkas")));
                var bulk = bulk(producer(Map.of("transactional.id", "bulk")))) {
            List<String> acknowledged = writeTransactions(kafkas, "kafkas");

            assertThat(writeTransactions(bulk, "bulk")).isEqualTo(acknowledged);
            assertThat(read("bulk", acknowledged.size())).isEqualTo(read("kafkas", acknowledged.size()));
        }
    }

    @Test
    void spreads_records_without_a_key_over_all_partitions() throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (var bulk = bulk(producer(Map.of("compression.type", "none")))) {
            for (int i = 0; i < 3_000; i++) {
                sent.add(bulk.send(new ProducerRecord<>("keyless", new byte[100])));
            }
        }
        int[] counts = new int[PARTITIONS];
        for (Future<RecordMetadata> record : sent) {
            counts[record.get().partition()]++;
        }
        assertThat(Arrays.stream(counts).min().orElseThrow()).isGreaterThan(500);
    }

    @Test
    void names_the_topic_that_has_refused_a_record_within_a_batch() throws Exception {
        var refusal = new CompletableFuture<List<Object>>();
        try (var bulk = bulk(producer(Map.of("compression.type", "none")))) {
            bulk.send(new ProducerRecord<>("narrow", new byte[500]));
            bulk.send(
                    new ProducerRecord<>("narrow", new byte[2_000]),
                    (metadata, error) -> refusal.complete(Arrays.asList(metadata.topic(), error.getClass())));
        }
        assertThat(refusal.getNow(null)).containsExactly("narrow", RecordTooLargeException.class);
    }

    @ParameterizedTest
    @CsvSource({"none,true", "lz4,true", "none,false"})
    void refuses_a_record_that_is_too_large_between_tiny_ones(String compression, boolean isBulk) throws Exception {
        Map<String, Object> settings = producer(Map.of("compression.type", compression));
        byte[] large = new byte[2_000];
        new Random(1).nextBytes(large);
        List<Future<RecordMetadata>> refused = new ArrayList<>();
        List<Future<RecordMetadata>> taken = new ArrayList<>();
        try (var producer = isBulk ? bulk(settings) : new SourceProducer(settings, BatchProducerTest::admin)) {
            for (int i = 0; i < 2; i++) {
                refused.add(producer.send(new ProducerRecord<>("narrow", large)));
                taken.add(producer.send(new ProducerRecord<>("narrow", new byte[1])));
            }
        }
        for (Future<RecordMetadata> record : refused) {
            assertThatThrownBy(() -> record.get(0, SECONDS)).hasCauseInstanceOf(RecordTooLargeException.class);
        }
        assertThat(taken.get(1).get(0, SECONDS).offset())
                .isEqualTo(taken.get(0).get(0, SECONDS).offset() + 1);
    }

    @Test
    void is_not_for_a_producer_with_plugins_or_with_requests_below_a_batch() {
        assertThat(OpenBatches.suit(Map.of())).isTrue();
        assertThat(OpenBatches.suit(Map.of("partitioner.class", "a.B"))).isFalse();
        assertThat(OpenBatches.suit(Map.of("interceptor.classes", "a.B"))).isFalse();
        assertThat(OpenBatches.suit(Map.of("max.request.size", "1000"))).isFalse();
    }

    /** Returns the metadata of the committed records, without their offsets: an abort drops the records that it finds unsent. */
    private static List<String> writeTransactions(Producer<byte[], byte[]> producer, String topic) throws Exception {
        Random random = new Random(1);
        List<String> acknowledged = new ArrayList<>();
        producer.initTransactions();
        for (int transaction = 0; transaction < 6; transaction++) {
            producer.beginTransaction();
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                sent.add(producer.send(record(topic, random), (metadata, error) -> {}));
            }
            if (transaction % 3 == 1) {
                producer.abortTransaction();
                continue;
            }
            producer.flush();
            producer.commitTransaction();
            for (Future<RecordMetadata> record : sent) {
                RecordMetadata metadata = record.get();
                acknowledged.add(
                        metadata.partition() + " " + metadata.timestamp() + " " + metadata.serializedValueSize());
            }
        }
        return acknowledged;
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, Random random) {
        Integer partition = random.nextInt(4) == 0 ? random.nextInt(PARTITIONS) : null;
        byte[] key = partition != null && random.nextBoolean() ? null : bytes(random, 5);
        byte[] value = random.nextInt(10) == 0 ? null : bytes(random, random.nextInt(100) == 0 ? 2 * BATCH_BYTES : 60);
        var record = new ProducerRecord<>(topic, partition, (long) random.nextInt(1_000_000), key, value);
        for (int i = random.nextInt(3); i > 0; i--) {
            record.headers().add("é" + i, random.nextBoolean() ? null : "header".getBytes(UTF_8));
        }
        return record;
    }

    private static byte[] bytes(Random random, int lengthMax) {
        byte[] bytes = new byte[random.nextInt(lengthMax)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static List<List<String>> read(String topic, int count) {
        List<List<String>> partitions = new ArrayList<>();
        IntStream.range(0, PARTITIONS).forEach(partition -> partitions.add(new ArrayList<>()));
        try (var reader = RecordClients.reader(settings(Map.of("isolation.level", "read_committed")))) {
            reader.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(topic, partition))
                    .toList());
            await().pollInSameThread().until(() -> {
                for (ConsumerRecord<byte[], byte[]> record : reader.poll(Duration.ofMillis(100))) {
                    partitions
                            .get(record.partition())
                            .add(record.timestamp()
                                    + Arrays.toString(record.key())
                                    + Arrays.toString(record.value())
                                    + Arrays.toString(record.headers().toArray()));
                }
                return partitions.stream().mapToInt(List::size).sum() >= count;
            });
        }
        return partitions;
    }

    private static BatchProducer bulk(Map<String, Object> settings) {
        return new BatchProducer(settings, BatchProducerTest::admin);
    }

    private static Admin admin() {
        return ClientFactory.admin(settings(Map.of()));
    }

    /** Batches stay open until they are full. */
    private static Map<String, Object> producer(Map<String, Object> own) {
        Map<String, Object> settings = settings(Map.of(
                "batch.size",
                BATCH_BYTES,
                "linger.ms",
                60_000,
                "compression.type",
                "lz4",
                "max.in.flight.requests.per.connection",
                1));
        settings.putAll(own);
        return settings;
    }

    private static Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", broker.bootstrapServers());
        return settings;
    }
}
