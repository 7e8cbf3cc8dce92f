package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the speed of a stream-table join, from the launch of its JVM until a consumer has every result. */
@Tag("bench")
class JoinBench {

    private static final int ORDERS = Integer.getInteger("bench.orders", 3_000_000);
    private static final int CUSTOMERS = Integer.getInteger("bench.customers", 100_000);
    private static final String ENGINES = System.getProperty("bench.engines", "KAFKA_STREAMS,OWN_DSL,OWN_RECORDS");
    private static final String GUARANTEE = System.getProperty("bench.guarantee", "exactly_once_v2");
    private static final String JVM_OPTIONS = System.getProperty("bench.jvm", "-Xmx1g");
    private static final int PARTITIONS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    /** The sum of the hashes of all results, which does not depend on their order. */
    private long expected;

    @Test
    void measure() throws IOException {
        System.out.printf("%,d orders, %,d customers, %s, %s%n", ORDERS, CUSTOMERS, GUARANTEE, JVM_OPTIONS);
        try (var cluster = new EmbeddedCluster(folder.resolve("broker"))) {
            String orders = cluster.newTopic("orders", PARTITIONS);
            String customers = cluster.newTopic("customers", PARTITIONS);
            load(cluster, orders, customers);
            for (String engine : ENGINES.split(",")) {
                String out = cluster.newTopic("out", PARTITIONS);
                long startNs = System.nanoTime();
                Process process = BenchProcess.launch(
                        JoinProcess.class,
                        JVM_OPTIONS,
                        folder,
                        List.of(
                                engine,
                                GUARANTEE,
                                cluster.bootstrap,
                                orders,
                                customers,
                                out,
                                folder.resolve(out).toString()));
                try {
                    assertThat(readResults(cluster, out, process)).isEqualTo(expected);
                    System.out.printf(
                            "%-14s %,8.0f records/s %6.1f s of CPU %s%n",
                            engine,
                            ORDERS / ((System.nanoTime() - startNs) / 1e9),
                            BenchProcess.cpuSeconds(process),
                            BenchProcess.residentMemory(process));
                } finally {
                    process.destroyForcibly().onExit().join();
                }
            }
        }
    }

    private void load(EmbeddedCluster cluster, String orders, String customers) {
        var random = new Random(1);
        long nowMs = System.currentTimeMillis();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap, "batch.size", 1 << 17),
                new StringSerializer(),
                new StringSerializer())) {
            for (int id = 0; id < CUSTOMERS; id++) {
                String customer = "{\"name\":\"Customer " + id + "\",\"country\":\"" + country(id) + "\",\"segment\":"
                        + id % 7 + "}";
                producer.send(new ProducerRecord<>(customers, null, nowMs - 1, "c" + id, customer));
            }
            for (int id = 0; id < ORDERS; id++) {
                int customer = random.nextInt(CUSTOMERS);
                String amount = random.nextInt(1000) + "." + random.nextInt(10, 100);
                String order =
                        "{\"id\":" + id + ",\"customer\":\"c" + customer + "\",\"product\":\"p" + random.nextInt(5000)
                                + "\",\"units\":" + random.nextInt(1, 10) + ",\"amount\":" + amount + "}";
                producer.send(new ProducerRecord<>(orders, null, nowMs, "c" + customer, order));
                expected += ("{\"id\":" + id + ",\"country\":\"" + country(customer) + "\",\"amount\":" + amount + "}")
                        .hashCode();
            }
        }
    }

    private static String country(int customer) {
        return "country-" + customer % 50;
    }

    private static long readResults(EmbeddedCluster cluster, String out, Process process) {
        long hashes = 0;
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        try (var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(out, partition))
                    .toList());
            for (int read = 0; read < ORDERS && process.isAlive() && System.nanoTime() < deadlineNs; ) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    hashes += record.value().hashCode();
                    read++;
                }
            }
        }
        return hashes;
    }
}
