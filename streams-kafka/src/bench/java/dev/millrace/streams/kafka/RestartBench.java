package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the time from the launch of a JVM until each partition has committed a correct result, without local state and after kill -9, and the time
 * of random updates in between. An option {@code -Djob.NAME=VALUE} in {@code bench.jvm} is a setting of the job.
 */
@Tag("bench")
class RestartBench {

    private static final int KEYS = Integer.getInteger("bench.keys", 10_000_000);
    private static final int UPDATES = Integer.getInteger("bench.updates", 200_000);
    private static final int KILLS = Integer.getInteger("bench.kills", 3);
    private static final String ENGINES = System.getProperty("bench.engines", "OWN_DSL,KAFKA_TOPOLOGY,KAFKA_STREAMS");
    private static final String JVM_OPTIONS = System.getProperty("bench.jvm", "-Xmx1g");

    /** Adds restarts with a class data archive, or from Java 25 on an AOT cache. Needs a {@code bench.classpath} of jars. */
    private static final boolean ARCHIVE = Boolean.getBoolean("bench.archive");

    /** Makes the keys UUIDs in no order, not short ones that count up. */
    private static final boolean UUIDS = Boolean.getBoolean("bench.uuids");

    private static final byte[] ONE = ByteBuffer.allocate(Long.BYTES).putLong(1).array();
    private static final int PARTITIONS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @TempDir
    Path folder;

    @Test
    void measure() throws Exception {
        System.out.printf(
                "%,d keys, %d partitions, %d cores, %s%n",
                KEYS, PARTITIONS, Runtime.getRuntime().availableProcessors(), JVM_OPTIONS);
        try (var cluster = new EmbeddedCluster(folder.resolve("broker"))) {
            for (String engine : ENGINES.split(",")) {
                try (var run = new Run(cluster, engine)) {
                    run.measure();
                }
            }
        }
    }

    private static String keyOf(int number) {
        if (!UUIDS) {
            return "key-" + number;
        }
        var bits = new SplittableRandom(number);
        return new UUID(bits.nextLong(), bits.nextLong()).toString();
    }

    private final class Run implements AutoCloseable {
        private final String engine;
        private final String in;
        private final String changelog;
        private final List<String> arguments;
        private final KafkaProducer<String, byte[]> producer;
        private final KafkaConsumer<String, String> results;
        private final Random random = new Random(1);
        private Process process;
        private int probes;

        Run(EmbeddedCluster cluster, String engine) throws Exception {
            this.engine = engine;
            in = cluster.newTopic("in", PARTITIONS);
            String out = cluster.newTopic("out", 1);
            changelog = out + "-counts-changelog";
            cluster.admin
                    .createTopics(List.of(new NewTopic(changelog, PARTITIONS, (short) 1)
                            .configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
            arguments = List.of(
                    engine, cluster.bootstrap, in, out, folder.resolve(engine).toString());
            producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrap, "batch.size", 1 << 17),
                    new StringSerializer(),
                    new ByteArraySerializer());
            results = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers",
                            cluster.bootstrap,
                            "isolation.level",
                            "read_committed",
                            "auto.offset.reset",
                            "earliest"),
                    new StringDeserializer(),
                    new StringDeserializer());
            results.assign(List.of(new TopicPartition(out, 0)));
        }

        void measure() throws IOException {
            send(changelog, IntStream.range(0, KEYS));
            send(in, IntStream.empty());
            launch("no local state", JVM_OPTIONS);
            if (KILLS == 0) {
                update();
                return;
            }
            restarts("restart", JVM_OPTIONS, ARCHIVE ? 1 : KILLS);
            if (ARCHIVE && !engine.equals("KAFKA_STREAMS")) {
                Path file = folder.resolve(engine + ".archive");
                boolean aot = Runtime.version().feature() >= 25;
                restarts(
                        "training",
                        JVM_OPTIONS + (aot ? " -XX:AOTCacheOutput=" : " -XX:ArchiveClassesAtExit=") + file,
                        1);
                process.getOutputStream().close();
                process.onExit().join();
                assertThat(file).exists();
                String options = JVM_OPTIONS + (aot ? " -XX:AOTCache=" : " -XX:SharedArchiveFile=") + file;
                send(in, IntStream.empty());
                launch("after training", options);
                restarts("with archive", options, KILLS);
            }
        }

        private void restarts(String purpose, String options, int count) throws IOException {
            for (int kill = 1; kill <= count; kill++) {
                update();
                kill();
                send(in, IntStream.empty());
                launch(purpose + " " + kill, options);
            }
        }

        private void update() throws IOException {
            long startNs = System.nanoTime();
            send(in, random.ints(UPDATES, 0, KEYS));
            awaitProbes();
            report("updates", startNs);
        }

        /** Sends the keys, then a probe to each partition. */
        private void send(String topic, IntStream keys) {
            keys.forEach(key -> producer.send(new ProducerRecord<>(topic, key % PARTITIONS, keyOf(key), ONE)));
            IntStream.range(0, PARTITIONS)
                    .forEach(partition -> producer.send(
                            new ProducerRecord<>(topic, partition, CountingProcess.PROBE + partition, ONE)));
            producer.flush();
            probes++;
        }

        private void launch(String purpose, String options) throws IOException {
            long startNs = System.nanoTime();
            process = BenchProcess.launch(CountingProcess.class, options, folder, arguments);
            awaitProbes();
            report(purpose, startNs);
        }

        private void report(String purpose, long startNs) throws IOException {
            System.out.printf(
                    "%-15s %-18s %6.2f s; since the launch %6.2f s of CPU %s%n",
                    engine,
                    purpose,
                    (System.nanoTime() - startNs) / 1e9,
                    BenchProcess.cpuSeconds(process),
                    BenchProcess.residentMemory(process));
        }

        private void awaitProbes() {
            var counts = new ArrayList<String>();
            long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
            while (counts.size() < PARTITIONS && process.isAlive() && System.nanoTime() < deadlineNs) {
                results.poll(Duration.ofSeconds(1)).forEach(record -> counts.add(record.value()));
            }
            assertThat(counts).hasSize(PARTITIONS).containsOnly(Integer.toString(probes));
        }

        private void kill() {
            process.destroyForcibly().onExit().join();
        }

        @Override
        public void close() {
            if (process != null) {
                kill();
            }
            producer.close();
            results.close();
        }
    }
}
