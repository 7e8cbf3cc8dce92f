package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.Produced;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that bypass their repartition topic while one thread has all tasks. */
@Tag("long")
class LocalExchangeOnBrokerTest {

    private static final int KEYS = 10;
    private static final int BATCH = 2_000;
    private static final long OUT_OF_ORDER = -1;

    private long next;

    /** Each key has the numbers from 0 on, in order. */
    private void writeBatch(TestCluster cluster, String topic) {
        cluster.produce(
                topic,
                LongStream.range(next, next + BATCH)
                        .mapToObj(number -> new Event("key " + number % KEYS, "" + number / KEYS, 1))
                        .toList());
        next += BATCH;
    }

    private static long written(TestCluster cluster, String topic) {
        return cluster.ends(topic).values().stream().mapToLong(Long::longValue).sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void each_key_keeps_its_order_while_a_second_instance_comes_and_goes(String guarantee) {
        try (var cluster = new TestCluster()) {
            String in = cluster.newTopic("in", 3);
            String out = cluster.newTopic("out", 1);
            var builder = new StreamsBuilder();
            builder.stream(in, Long.class)
                    .groupBy((key, number) -> key, Grouped.as("numbers"))
                    .aggregate(() -> 0L, (key, number, count) -> number.equals(count) ? count + 1 : OUT_OF_ORDER)
                    .toStream()
                    .to(out, Produced.with(Serdes.String(), Serdes.Long()));
            String topic = in + "-numbers-repartition";
            var settings = Map.of("application.id", in, "processing.guarantee", guarantee, "commit.interval.ms", 100);
            try (var instances = new Instances(cluster, builder.build(), settings)) {
                writeBatch(cluster, in);
                StreamsApplication first = instances.start("a");
                Awaitility.await().until(first::drained);
                assertThat(written(cluster, topic)).isZero();

                var writing = new AtomicBoolean(true);
                var traffic = CompletableFuture.runAsync(() -> {
                    while (writing.get()) {
                        writeBatch(cluster, in);
                    }
                });
                try {
                    StreamsApplication second = instances.start("b");
                    Instances.awaitTasks(6, first, second);
                    Awaitility.await().until(() -> written(cluster, topic) > BATCH);
                    second.close();
                    Instances.awaitTasks(6, first);
                } finally {
                    writing.set(false);
                    traffic.join();
                }
                Awaitility.await().until(first::drained);

                long writtenBefore = written(cluster, topic);
                writeBatch(cluster, in);
                Awaitility.await().until(first::drained);
                assertThat(written(cluster, topic)).isEqualTo(writtenBefore);
            }
            var counts = new HashMap<String, Long>();
            cluster.readCommitted(out).forEach(record -> counts.put(record.key(), record.value()));
            assertThat(counts)
                    .hasSize(KEYS)
                    .allSatisfy((key, count) -> assertThat(count).isEqualTo(next / KEYS));
        }
    }
}
