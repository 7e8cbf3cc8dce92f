package dev.millrace.streams.kafka.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three instances of {@link PaidOrders} and their broker: every 10 seconds one of them is killed, or paused beyond its session. For
 * another broker, {@code -Dbroker} is a command that becomes an empty one at {@code -Dport}.
 */
@Tag("chaos")
class KilledJoinTest {

    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 20));
    private static final Duration FAULT_INTERVAL = Duration.ofSeconds(10);
    private static final int ORDERS_PER_SECOND = 200;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<ChildProcess> processes = new ArrayList<>();
    private final Map<String, String> expected = new HashMap<>();
    private final Map<String, String> seen = new HashMap<>();
    private final Map<String, Integer> faults = new TreeMap<>();
    private final List<Exception> sendFailures = new CopyOnWriteArrayList<>();
    private long orders;
    private long results;

    /** Runs the broker: port and folder. */
    public static void main(String[] args) throws InterruptedException {
        try (Broker broker = Broker.start(BrokerConfig.parse(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:" + args[0],
                "log.dirs",
                args[1],
                "process.roles",
                "broker,controller",
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "3",
                "transaction.state.log.num.partitions",
                "3")))) {
            Thread.currentThread().join();
        }
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(ChildProcess::close);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void the_totals_have_no_duplicate_and_no_gap(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        System.out.printf("seed %d, logs in %s%n", seed, folder);
        String bootstrap = startProcesses(folder);
        try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap, "delivery.timeout.ms", 600_000),
                        new StringSerializer(),
                        new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                bootstrap,
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.assign(Set.of(new TopicPartition("totals", 0)));
            Instant start = Instant.now();
            for (long interval = 1; interval <= LENGTH.dividedBy(FAULT_INTERVAL); interval++) {
                while (Instant.now().isBefore(start.plus(FAULT_INTERVAL.multipliedBy(interval)))) {
                    while (orders < Duration.between(start, Instant.now()).toMillis() * ORDERS_PER_SECOND / 1000) {
                        sendOrder(producer);
                    }
                    check(consumer);
                }
                injectFault();
            }
            resumeAll();
            producer.flush();
            assertThat(sendFailures).isEmpty();
            await().pollInSameThread().atMost(Duration.ofMinutes(3)).untilAsserted(() -> {
                check(consumer);
                assertThat(seen).isEqualTo(expected);
            });
        }
        System.out.printf("exact: %,d orders, %,d results, %s%n", orders, results, faults);
    }

    private String startProcesses(Path folder) throws Exception {
        int port = Integer.getInteger("port", FreePorts.next());
        String other = System.getProperty("broker");
        processes.add(new ChildProcess(
                folder.resolve("broker.log"),
                other != null
                        ? List.of(other)
                        : ChildProcess.java(
                                KilledJoinTest.class,
                                "" + port,
                                folder.resolve("broker").toString())));
        String bootstrap = "127.0.0.1:" + port;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 3, (short) 1),
                            new NewTopic("payments", 3, (short) 1),
                            new NewTopic("totals", 1, (short) 1)))
                    .all()
                    .get();
        }
        for (int i = 1; i <= 3; i++) {
            processes.add(new ChildProcess(
                    folder.resolve(i + ".log"),
                    ChildProcess.java(
                            PaidOrders.class,
                            bootstrap,
                            folder.resolve("state" + i).toString())));
        }
        return bootstrap;
    }

    /** Sends an order and its payment, a sixth of them too far apart to join. */
    private void sendOrder(Producer<String, String> producer) {
        String order = "o" + orders++;
        String customer = "c" + random.nextInt(500);
        long amount = random.nextInt(1_000_000);
        long orderedMs = System.currentTimeMillis() - random.nextInt(20_000);
        long apartMs = random.nextInt(-6_000, 6_000);
        Callback noteFailure =
                (metadata, failure) -> Optional.ofNullable(failure).ifPresent(sendFailures::add);
        producer.send(new ProducerRecord<>("orders", null, orderedMs, order, customer), noteFailure);
        producer.send(new ProducerRecord<>("payments", null, orderedMs + apartMs, order, "" + amount), noteFailure);
        if (Math.abs(apartMs) <= PaidOrders.WINDOW.toMillis()) {
            expected.put(customer, PaidOrders.add(expected.getOrDefault(customer, "0 0"), amount));
        }
    }

    private void check(KafkaConsumer<String, String> consumer) {
        for (ConsumerRecord<String, String> total : consumer.poll(Duration.ofMillis(100))) {
            assertThat(PaidOrders.count(total.value()))
                    .as("the count of %s at offset %d", total.key(), total.offset())
                    .isEqualTo(PaidOrders.count(seen.getOrDefault(total.key(), "0 0")) + 1);
            seen.put(total.key(), total.value());
            results++;
        }
    }

    private void injectFault() throws IOException {
        resumeAll();
        int victim = random.nextInt(7) == 0 ? 0 : 1 + random.nextInt(3);
        boolean kills = random.nextBoolean();
        if (kills) {
            processes.get(victim).killAndStart();
        } else {
            processes.get(victim).setPaused(true);
        }
        String fault = (victim == 0 ? "broker " : "instance ") + (kills ? "killed" : "paused");
        faults.merge(fault, 1, Integer::sum);
        System.out.printf("%,d orders, %,d results: %s%n", orders, results, fault);
    }

    private void resumeAll() throws IOException {
        for (ChildProcess process : processes) {
            process.setPaused(false);
        }
    }
}
