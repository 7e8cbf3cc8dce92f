package dev.millrace.connect.worker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.consumer.BlockCollector;
import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.producer.OpenBatches;
import dev.millrace.rows.producer.RecordBlock;
import dev.millrace.rows.producer.RecordRuns;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the writing and reading of blocks with Kafka's own clients, on a real broker. */
class BlocksOnBrokerTest {
    private static final int PARTITIONS = 3;
    private static final int POLL_RECORDS = 200;

    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs",
                folder.toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "transaction.state.log.num.partitions",
                "1")));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({"none,1000000", "lz4,1000000", "zstd,1000000", "lz4,3000"})
    void blocks_are_written_as_their_records_are_also_where_the_topic_splits_batches(String codec, int limit)
            throws Exception {
        String ours = topic("ours" + codec + limit, limit);
        String kafkas = topic("kafkas" + codec + limit, limit);
        try (var blocks = producer(ours, codec);
                var records = ClientFactory.producer(settings(kafkas, codec))) {
            records.initTransactions();
            for (int seed = 0; seed < 6; seed++) {
                blocks.beginTransaction();
                records.beginTransaction();
                for (int part = 10 * seed; part < 10 * seed + 3; part++) {
                    blocks.send(block(ours, part, 20), (metadata, error) -> {});
                    RecordBlock same = block(kafkas, part, 20);
                    for (int row = 0; row < same.size(); row++) {
                        var unused = records.send(same.record(row, same.partition()));
                    }
                }
                end(blocks, seed % 3 != 1);
                end(records, seed % 3 != 1);
            }
        }

        assertThat(read(ours, "read_committed", false))
                .hasSizeGreaterThan(2_000)
                .isEqualTo(read(kafkas, "read_committed", false));
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000_000, 5_000})
    void runs_are_written_as_their_records_are_though_the_sender_reuses_its_arrays(int limit) throws Exception {
        String ours = topic("runs" + limit, limit);
        String kafkas = topic("singles" + limit, limit);
        List<Future<RecordMetadata>> singles = new ArrayList<>();
        try (var producer = ClientFactory.producer(settings(ours, "lz4"))) {
            producer.initTransactions();
            producer.beginTransaction();
            var runs = new RecordRuns(
                    new OpenBatches((KafkaProducer<byte[], byte[]>) producer),
                    record -> singles.add(producer.send(record)));
            sendRuns(ours, runs::add);
            runs.endRun();
            sendRuns(kafkas, record -> {
                var unused = producer.send(record);
            });
            end(producer, true);
        }

        List<String> written = read(ours, "read_committed", false);
        assertThat(written).isEqualTo(read(kafkas, "read_committed", false));
        assertThat(singles).hasSizeLessThan(written.size() / 2);
    }

    /** Each run differs from the one before in one way. */
    private static void sendRuns(String topic, Consumer<ProducerRecord<byte[], byte[]>> sender) {
        var random = new Random(1);
        byte[] value = new byte[20];
        byte[] header = {0};
        int partition = 0;
        long timestamp = 1;
        boolean hasKey = true;
        for (int run = 0; run < 24; run++) {
            switch (run % 6) {
                case 0 -> header[0]++;
                case 1 -> partition = (partition + 1) % PARTITIONS;
                case 2 -> timestamp++;
                case 3 -> hasKey = !hasKey;
                default ->
                    sender.accept(new ProducerRecord<>(
                            topic, partition, timestamp, value, run % 6 == 4 ? null : new byte[2_000]));
            }
            for (int left = random.nextInt(700); left > 0; left--) {
                random.nextBytes(value);
                sender.accept(new ProducerRecord<>(
                        topic,
                        partition,
                        timestamp,
                        hasKey ? value : null,
                        value,
                        List.of(new RecordHeader("h", header))));
            }
        }
    }

    @Test
    void a_refused_record_within_a_block_fails_its_transaction_and_names_the_cause() throws Exception {
        String topic = topic("narrow", 3_000);
        var refusal = new CompletableFuture<Exception>();
        try (var producer = producer(topic, "none")) {
            producer.beginTransaction();
            producer.send(block(topic, 1, 20), (metadata, error) -> {});
            producer.flush();

            assertThatThrownBy(() -> {
                        producer.send(
                                block(topic, 1, 5_000),
                                (metadata, error) -> Optional.ofNullable(error).ifPresent(refusal::complete));
                        end(producer, true);
                    })
                    .isInstanceOf(KafkaException.class);
            producer.abortTransaction();
        }

        assertThat(refusal.getNow(null)).isInstanceOf(RecordTooLargeException.class);
        assertThat(read(topic, "read_committed", false)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lz4", "zstd", "gzip", "snappy"})
    void blocks_have_the_records_of_kafkas_consumer_amid_aborts_seeks_and_pauses(String codec) throws Exception {
        String topic = topic("read" + codec, 1_000_000);
        try (var one = producer("one", codec);
                var other = producer("other", codec)) {
            for (int round = 0; round < 4; round++) {
                one.beginTransaction();
                other.beginTransaction();
                for (int part = 0; part < 3; part++) {
                    BatchProducer next = part == 1 ? other : one;
                    next.send(block(topic, 3 * round + part, 30_000), (metadata, error) -> {});
                    var tombstone = new ProducerRecord<byte[], byte[]>(topic, new byte[part], null);
                    tombstone.headers().add("é", part == 0 ? null : new byte[part]);
                    var unused = next.send(tombstone);
                    next.flush();
                }
                end(one, round % 2 == 0);
                end(other, round < 2);
            }
        }

        for (String isolation : List.of("read_committed", "read_uncommitted")) {
            assertThat(read(topic, isolation, true)).hasSizeGreaterThan(1_000).isEqualTo(read(topic, isolation, false));
        }
    }

    @Test
    void an_offset_out_of_range_is_reported_while_another_partition_has_a_trickle() throws Exception {
        var busy = new TopicPartition(topic("trickle", 1_000), 0);
        var lost = new TopicPartition(busy.topic(), 1);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "auto.offset.reset",
                "none",
                "max.partition.fetch.bytes",
                100,
                "fetch.max.wait.ms",
                20);
        try (var producer = ClientFactory.producer(settings);
                var reader = ClientFactory.consumer(settings);
                var blocks = BlockCollector.installIn(reader)) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>(busy.topic(), 0, null, new byte[9]))
                        .get();
            }
            reader.assign(List.of(busy, lost));
            reader.seek(busy, 0);
            reader.seek(lost, 5);

            assertThatThrownBy(() -> {
                        while (reader.position(busy) < 10) {
                            reader.poll(Duration.ofMillis(100));
                        }
                    })
                    .isInstanceOf(OffsetOutOfRangeException.class);
            assertThat(blocks).isNotNull();
        }
    }

    private static void end(Producer<byte[], byte[]> producer, boolean commits) {
        producer.flush();
        if (commits) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
    }

    /** An even seed has keys, and an odd one a partition. */
    private static RecordBlock block(String topic, int seed, int middleBytes) {
        Random random = new Random(seed);
        int size = 1 + random.nextInt(900);
        var keys = new ColumnVector(VectorType.BYTES, 0, size);
        var values = new ColumnVector(VectorType.BYTES, 0, size);
        for (int row = 0; row < size; row++) {
            byte[] value = new byte[row == size / 2 ? middleBytes : random.nextInt(16, 90)];
            random.nextBytes(value);
            keys.setBytes(row, value, 0, random.nextInt(4));
            values.set(row, value);
        }
        var block = new RecordBlock(
                topic,
                seed % 2 == 0 ? null : seed % PARTITIONS,
                random.nextLong(1_000_000),
                seed % 2 == 0 ? keys : null,
                values,
                size);
        for (int header = 0; header < seed % 3; header++) {
            block.addHeader(new RecordHeader("é" + header, header == 0 ? new byte[seed] : null));
        }
        return block;
    }

    /** Reads a topic to its end, with random pauses, and with seeks into the last poll. */
    private static List<String> read(String topic, String isolation, boolean inBlocks) throws Exception {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(i -> new TopicPartition(topic, i))
                .toList();
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        Random random = new Random(1);
        boolean hadBlock = false;
        try (var reader = RecordClients.reader(Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "isolation.level",
                        isolation,
                        "max.poll.records",
                        POLL_RECORDS,
                        "max.partition.fetch.bytes",
                        70_000));
                Admin admin = admin();
                BlockCollector blocks = inBlocks ? BlockCollector.installIn(reader) : null) {
            var ends = admin.listOffsets(
                            partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest())))
                    .all()
                    .get();
            reader.assign(partitions);
            while (partitions.stream()
                    .anyMatch(each -> reader.position(each) < ends.get(each).offset())) {
                reader.resume(partitions);
                reader.pause(List.of(partitions.get(random.nextInt(PARTITIONS))));
                var polled = reader.poll(Duration.ofMillis(5));
                assertThat(polled.count()).isLessThanOrEqualTo(POLL_RECORDS);

                for (TopicPartition partition : polled.partitions()) {
                    var records =
                            inBlocks ? blocks.unwrap(partition, polled.records(partition)) : polled.records(partition);
                    hadBlock |= records instanceof FetchedBlock;
                    assertThat(records).hasSameSizeAs(polled.records(partition));
                    int kept = Math.min(records.size(), random.nextInt(4 * records.size()));
                    all.addAll(records.subList(0, kept));
                    if (kept < records.size()) {
                        reader.seek(partition, records.get(kept).offset());
                    }
                }
            }
        }
        assertThat(hadBlock).isEqualTo(inBlocks);
        return all.stream()
                .sorted(Comparator.comparing(ConsumerRecord::partition))
                .map(record -> Arrays.deepToString(new Object[] {
                    record.partition(),
                    record.offset(),
                    record.timestamp(),
                    record.timestampType(),
                    record.leaderEpoch(),
                    record.serializedKeySize(),
                    record.serializedValueSize(),
                    record.key(),
                    Arrays.hashCode(record.value()),
                    record.headers().toArray()
                }))
                .toList();
    }

    private static String topic(String name, int batchBytesMax) throws Exception {
        try (Admin admin = admin()) {
            var config = Map.of("max.message.bytes", String.valueOf(batchBytesMax), "retention.ms", "-1");
            admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1).configs(config)))
                    .all()
                    .get();
        }
        return name;
    }

    private static BatchProducer producer(String id, String codec) {
        var producer = new BatchProducer(settings(id, codec), BlocksOnBrokerTest::admin);
        producer.initTransactions();
        return producer;
    }

    private static Map<String, Object> settings(String id, String codec) {
        return Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "transactional.id",
                id,
                "compression.type",
                codec,
                "batch.size",
                id.equals("narrow") ? 256_000 : 40_000,
                "linger.ms",
                60_000,
                "retry.backoff.ms",
                2,
                "max.in.flight.requests.per.connection",
                1);
    }

    private static Admin admin() {
        return ClientFactory.admin(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @Test
    void the_pinned_clients_are_the_known_ones() {
        assertThat(ClientInternals.areKnown()).isTrue();
    }
}
