package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Old records in several partitions pass two repartition topics into windows without a grace period. */
@Tag("long")
class BacklogOnBrokerTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final int PARTITIONS = 4;
    private static final int TASKS = 3 * PARTITIONS;
    private static final int KEYS = 10;
    private static final int WINDOWS = 100;
    private static final int WINDOW_MS = 100;

    private static TestCluster cluster;

    private final String in = cluster.newTopic("in", PARTITIONS);
    private final String out = cluster.newTopic("out", 1);
    private final KafkaProducer<String, String> producer =
            new KafkaProducer<>(Map.of("bootstrap.servers", cluster.bootstrap()), TEXT.serializer(), TEXT.serializer());

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @AfterEach
    void closeProducer() {
        producer.close();
    }

    private Instances instances(String guarantee, int threads) {
        var builder = new StreamsBuilder();
        builder.stream(in, Consumed.with(TEXT, TEXT))
                .repartition()
                .groupBy((key, group) -> group)
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(WINDOW_MS), Duration.ZERO))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((row, count) -> row.key() + "@" + row.window().start())
                .to(out, Produced.with(TEXT, Serdes.Long()));
        return new Instances(
                cluster, builder.build(), Map.of("processing.guarantee", guarantee, "num.stream.threads", threads));
    }

    /** Writes a record for each millisecond. */
    private void produce(int partition, long fromMs, long untilMs) {
        for (long timeMs = fromMs; timeMs < untilMs; timeMs++) {
            producer.send(new ProducerRecord<>(in, partition, timeMs, "id" + timeMs, "k" + timeMs % KEYS));
        }
    }

    private void assertAllCounted(StreamsApplication... instances) {
        assertThat(cluster.readCommitted(out))
                .hasSize(WINDOWS * KEYS)
                .allSatisfy(count -> assertThat(count.value()).isEqualTo(WINDOW_MS / KEYS))
                .map(ConsumerRecord::key)
                .doesNotHaveDuplicates();
        assertThat(instances)
                .allSatisfy(
                        instance -> assertThat(instance.metrics().droppedLate()).isZero());
    }

    @Test
    void a_paused_instance_holds_the_windows_open_and_an_empty_partition_does_not() {
        try (Instances instances = instances("exactly_once_v2", 2)) {
            StreamsApplication running = instances.start("a");
            StreamsApplication paused = instances.start("b");
            Instances.awaitTasks(TASKS, running, paused);
            paused.setPaused(true);
            for (int batch = 0; batch < WINDOWS * WINDOW_MS / KEYS + 1; batch++) {
                produce(batch % (PARTITIONS - 1), batch * (long) KEYS, (batch + 1L) * KEYS);
            }
            producer.flush();
            Awaitility.await().until(() -> running.metrics().processed() > 0);
            Awaitility.await()
                    .during(Duration.ofSeconds(1))
                    .until(() -> cluster.readCommitted(out).isEmpty());

            paused.close();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(running::drained);
            assertAllCounted(running, paused);
        }
    }

    @Test
    void a_producer_may_load_its_batches_into_the_partitions_while_the_application_runs() {
        int batchMs = WINDOWS * WINDOW_MS / (2 * PARTITIONS);
        try (Instances instances = instances("at_least_once", 1)) {
            StreamsApplication running = instances.start("a");
            Instances.awaitTasks(TASKS, running);
            // Each batch is read before the earlier one is written.
            for (int number = 0; number < 2 * PARTITIONS; number++) {
                int batch = number ^ 1;
                long processed = running.metrics().processed();
                produce(batch % PARTITIONS, batch * (long) batchMs, (batch + 1L) * batchMs);
                Awaitility.await().until(() -> running.metrics().processed() >= processed + batchMs);
            }
            long startNs = System.nanoTime();
            IntStream.range(0, PARTITIONS)
                    .forEach(partition -> produce(partition, WINDOWS * WINDOW_MS, WINDOWS * WINDOW_MS + KEYS));
            producer.flush();

            Awaitility.await().atMost(Duration.ofMinutes(1)).until(running::drained);
            System.out.printf("Final results after %d ms%n", (System.nanoTime() - startNs) / 1_000_000);
            assertAllCounted(running);
        }
    }
}
