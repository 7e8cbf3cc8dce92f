package dev.millrace.streams.chaos;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.chaos.BestCustomers.Market;
import dev.millrace.streams.chaos.BestCustomers.Row;
import dev.millrace.streams.chaos.BestCustomers.Total;
import dev.millrace.streams.conformance.TestCluster;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.testing.ChildProcess;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three instances of {@link BestCustomers} are killed, or paused beyond their session, at random times while orders arrive. {@code -Dminutes}
 * sets the duration, and {@code -Dseed} repeats the orders and faults of a run.
 */
@Tag("chaos")
class KilledRankingTest {

    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("minutes", 10));
    private static final int ORDERS_PER_SECOND = 200;
    private static final int CUSTOMERS = 600;
    private static final int COUNTRIES = 4;
    private static final TopicFormat JSON = new TopicFormat(Format.JSON, Map.of());
    private static final long FIRST_ORDER_MS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random orderRandom = new Random(seed);
    private final Random faultRandom = new Random(seed + 1);
    private final List<ChildProcess> instances = new ArrayList<>();
    private final Map<ChildProcess, Long> pausedUntilMs = new HashMap<>();
    private final Map<String, Integer> faults = new TreeMap<>();
    private final List<Exception> sendFailures = new CopyOnWriteArrayList<>();
    private final Map<String, Row> sums = new HashMap<>();
    private final Map<String, Row> seen = new HashMap<>();
    private final TestCluster cluster = new TestCluster();
    private final String customersTopic = cluster.newTopic("customers", 4);
    private final String ordersTopic = cluster.newTopic("orders", 4);
    private final String resultsTopic = cluster.newTopic("results", 1);
    private long orders;
    private long results;

    @AfterEach
    void end() {
        instances.forEach(ChildProcess::close);
        cluster.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void sums_and_ranks_are_exact(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        System.out.printf("seed %d, logs in %s%n", seed, folder);
        try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"),
                        JSON.serde(String.class, true).deserializer(),
                        JSON.serde(Row.class, false).deserializer())) {
            var resultsPartition = new TopicPartition(resultsTopic, 0);
            consumer.assign(Set.of(resultsPartition));
            for (int customer = 0; customer < CUSTOMERS; customer++) {
                send(producer, customersTopic, 0, customer, "{\"country\": \"" + countryOf(customer) + "\"}");
            }
            producer.flush();
            startInstances(folder);

            long startNs = System.nanoTime();
            long nextFaultMs = 10_000;
            for (long nowMs = 0; nowMs < LENGTH.toMillis(); nowMs = (System.nanoTime() - startNs) / 1_000_000) {
                while (orders < nowMs * ORDERS_PER_SECOND / 1000) {
                    sendOrder(producer);
                }
                resumeUntil(nowMs);
                if (nowMs >= nextFaultMs) {
                    injectFault(nowMs);
                    nextFaultMs += faultRandom.nextInt(3_000, 15_000);
                }
                read(consumer);
            }
            resumeUntil(Long.MAX_VALUE);
            producer.flush();
            assertThat(sendFailures).isEmpty();

            awaitDrained(folder);
            long end = cluster.ends(resultsTopic).get(resultsPartition);
            while (consumer.position(resultsPartition) < end) {
                read(consumer);
            }
            Map<String, Row> expected = straightComputation();
            expected.forEach((key, row) ->
                    assertThat(seen.get(key)).as("seed %d: %s", seed, key).isEqualTo(row));
            assertThat(seen).hasSameSizeAs(expected);
        }
        System.out.printf("exact: %,d orders, %,d results, %,d rows, %s%n", orders, results, seen.size(), faults);
    }

    private void startInstances(Path folder) throws IOException {
        for (int number = 1; number <= 3; number++) {
            instances.add(new ChildProcess(
                    folder.resolve(number + ".log"),
                    ChildProcess.java(BestCustomers.class, arguments(folder.resolve("state-" + number)))));
        }
    }

    /** Runs a further instance until all input is processed. */
    private void awaitDrained(Path folder) {
        try (StreamsApplication observer = BestCustomers.instance(arguments(folder.resolve("observer")))) {
            observer.start();
            await().atMost(Duration.ofMinutes(3)).until(observer::drained);
        }
    }

    private String[] arguments(Path state) {
        return new String[] {cluster.bootstrap(), state.toString(), customersTopic, ordersTopic, resultsTopic};
    }

    /** Sends an order or a refund, out of order but within the grace period. Few different amounts make for ties. */
    private void sendOrder(Producer<String, String> producer) {
        int customer = orderRandom.nextInt(CUSTOMERS);
        var amount = BigDecimal.valueOf(orderRandom.nextInt(-8, 10) * 125L, 2);
        long timeMs = FIRST_ORDER_MS
                + orders++ * 1000 / ORDERS_PER_SECOND
                - orderRandom.nextLong(BestCustomers.GRACE.toMillis());
        send(producer, ordersTopic, timeMs, customer, "{\"amount\": " + amount + "}");

        var row = new Row(
                "c" + customer,
                timeMs - timeMs % BestCustomers.WINDOW.toMillis(),
                new Total(countryOf(customer), 1, amount));
        sums.merge(
                row.id(),
                row,
                (sum, one) -> new Row(sum.customer(), sum.startMs(), sum.total().plus(one.total())));
    }

    private void send(Producer<String, String> producer, String topic, long timeMs, int customer, String json) {
        producer.send(
                new ProducerRecord<>(topic, null, timeMs, "c" + customer, json),
                (metadata, failure) -> Optional.ofNullable(failure).ifPresent(sendFailures::add));
    }

    private static String countryOf(int customer) {
        return "country-" + customer % COUNTRIES;
    }

    private void injectFault(long nowMs) throws IOException {
        ChildProcess victim = instances.get(faultRandom.nextInt(instances.size()));
        boolean kills = faultRandom.nextBoolean();
        if (kills) {
            victim.setPaused(false);
            pausedUntilMs.remove(victim);
            victim.killAndStart();
        } else {
            victim.setPaused(true);
            pausedUntilMs.put(
                    victim, nowMs + BestCustomers.SESSION_TIMEOUT.toMillis() + faultRandom.nextInt(1_000, 8_000));
        }
        String fault = kills ? "killed" : "paused";
        faults.merge(fault, 1, Integer::sum);
        System.out.printf(
                "%,d orders, %,d results: instance %d %s%n", orders, results, instances.indexOf(victim) + 1, fault);
    }

    /** Resumes the instances whose pause is over, and fails if one has ended by itself. */
    private void resumeUntil(long nowMs) throws IOException {
        pausedUntilMs.values().removeIf(endMs -> endMs <= nowMs);
        for (ChildProcess instance : instances) {
            instance.setPaused(pausedUntilMs.containsKey(instance));
        }
    }

    /** Applies new results. Each must change its row. */
    private void read(KafkaConsumer<String, Row> consumer) {
        ConsumerRecords<String, Row> polled = consumer.poll(Duration.ofMillis(100));
        for (ConsumerRecord<String, Row> result : polled) {
            Row before = result.value() == null ? seen.remove(result.key()) : seen.put(result.key(), result.value());
            assertThat(result.value())
                    .as("seed %d: %s at offset %d", seed, result.key(), result.offset())
                    .isNotEqualTo(before);
        }
        results += polled.count();
    }

    private Map<String, Row> straightComputation() {
        var expected = new HashMap<>(sums);
        List<Row> bestFirst = sums.values().stream()
                .sorted(Comparator.comparing((Row row) -> row.total().amount())
                        .reversed()
                        .thenComparing(Row::customer)
                        .thenComparingLong(Row::startMs))
                .toList();
        List<Function<Row, Object>> groupings = List.of(
                row -> new Market(row.total().country(), row.startMs()),
                row -> row.total().league());
        for (Function<Row, Object> grouping : groupings) {
            bestFirst.stream().collect(groupingBy(grouping)).forEach((group, sorted) -> {
                for (int rank = 1; rank <= Math.min(BestCustomers.SIZE, sorted.size()); rank++) {
                    expected.put(group + "#" + rank, sorted.get(rank - 1));
                }
            });
        }
        return expected;
    }
}
