package dev.millrace.broker.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients with default settings that tolerate no error: an idempotent producer, a transactional one, and a group of each protocol. */
final class SteadyClients implements AutoCloseable {
    private static final int LINGER_MS = 100;

    private final Map<String, Object> client;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<String, Queue<String>> readByGroup =
            Map.of("classic", new ConcurrentLinkedQueue<>(), "consumer", new ConcurrentLinkedQueue<>());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Future<?>> readers = new ArrayList<>();
    private final AtomicLong transactions = new AtomicLong();
    private volatile boolean writing = true;
    private volatile boolean reading = true;

    /** @param client the addresses and the login */
    SteadyClients(Map<String, Object> client) {
        this.client = client;
        writers.add(threads.submit(this::writeIdempotently));
        writers.add(threads.submit(this::writeInTransactions));
        readByGroup.forEach((protocol, values) -> readers.add(threads.submit(() -> read(protocol, values))));
    }

    static KafkaProducer<String, String> producer(Map<String, Object> client, Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(client);
        config.put("linger.ms", LINGER_MS);
        config.putAll(own);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    /** Writes a record to each partition, and waits for the acknowledgements. */
    static List<String> writeRound(KafkaProducer<String, String> producer, String name) throws Exception {
        List<String> values = IntStream.range(0, MixedCluster.PARTITIONS)
                .mapToObj(partition -> name + "-" + partition)
                .toList();
        for (var sent : values.stream()
                .map(value ->
                        producer.send(new ProducerRecord<>(MixedCluster.TOPIC, values.indexOf(value), null, value)))
                .toList()) {
            sent.get();
        }
        return values;
    }

    private Void writeIdempotently() throws Exception {
        try (var producer = producer(client, Map.of())) {
            for (int round = 0; writing; round++) {
                acknowledged.addAll(writeRound(producer, "plain-" + round));
            }
        }
        return null;
    }

    private Void writeInTransactions() throws Exception {
        try (var producer = producer(client, Map.of("transactional.id", "steady"))) {
            producer.initTransactions();
            while (writing) {
                producer.beginTransaction();
                List<String> values = writeRound(producer, "transaction-" + transactions.get());
                if (transactions.incrementAndGet() % 3 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    acknowledged.addAll(values);
                }
            }
        }
        return null;
    }

    private void read(String protocol, Queue<String> values) {
        try (var consumer = consumer(protocol, protocol)) {
            while (reading) {
                var records = consumer.poll(Duration.ofMillis(LINGER_MS));
                records.forEach(record -> values.add(record.value()));
                consumer.commitSync(records.nextOffsets());
            }
        }
    }

    private KafkaConsumer<String, String> consumer(String group, String protocol) {
        Map<String, Object> config = new HashMap<>(client);
        config.putAll(Map.of(
                "group.id",
                group,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                false));
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(MixedCluster.TOPIC));
        return consumer;
    }

    /** Waits for further transactions, and until the groups have read them. */
    void awaitProgress() throws Exception {
        long wanted = transactions.get() + 5;
        awaitOrFail(() -> transactions.get() >= wanted);
        awaitReaders();
    }

    private void awaitReaders() throws Exception {
        int written = acknowledged.size();
        awaitOrFail(() -> readByGroup.values().stream().allMatch(values -> values.size() >= written));
    }

    private void awaitOrFail(BooleanSupplier condition) throws Exception {
        Supplier<List<Future<?>>> ended = () -> Stream.concat(writers.stream(), readers.stream())
                .filter(Future::isDone)
                .toList();
        await().atMost(MixedCluster.PATIENCE)
                .until(() -> condition.getAsBoolean() || !ended.get().isEmpty());
        for (Future<?> client : ended.get()) {
            client.get();
        }
    }

    /** Stops writing, and checks the running groups and a new one. Returns the number of records. */
    int verify() throws Exception {
        writing = false;
        while (!writers.isEmpty()) {
            writers.remove(0).get();
        }
        awaitReaders();
        List<String> expected = acknowledged.stream().sorted().toList();
        readByGroup.forEach((group, values) ->
                assertThat(values.stream().sorted()).as(group).isEqualTo(expected));
        List<String> stored = new ArrayList<>();
        try (var consumer = consumer("late", "classic")) {
            awaitOrFail(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> stored.add(record.value()));
                return stored.size() >= expected.size();
            });
        }
        assertThat(stored.stream().sorted()).isEqualTo(expected);
        return expected.size();
    }

    @Override
    public void close() {
        writing = false;
        reading = false;
        threads.shutdownNow();
    }
}
