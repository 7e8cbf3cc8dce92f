package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications that exceed the limits of a broker. */
@Tag("long")
class BrokerLimitsTest {

    private static TestCluster cluster;

    @BeforeAll
    static void startBroker() {
        cluster = TestCluster.with(Map.of(
                "offset.metadata.max.bytes",
                "32",
                "transaction.max.timeout.ms",
                "20000",
                "message.max.bytes",
                "10000"));
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "at_least_once,100,offset.metadata.max.bytes",
        "exactly_once_v2,100,offset.metadata.max.bytes",
        "exactly_once_v2,30000,transaction.max.timeout.ms"
    })
    void an_application_stops_and_names_the_limit(String guarantee, int commitIntervalMs, String limit) {
        String in = cluster.newTopic("in", 1);
        cluster.produce(in, List.of(new Event("key", "1", 1)));
        var builder = new StreamsBuilder();
        builder.stream(in, Long.class)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
        var settings = Map.of("processing.guarantee", guarantee, "commit.interval.ms", commitIntervalMs);
        try (var instances = new Instances(cluster, builder.build(), settings)) {
            StreamsApplication instance = instances.start("a");

            Awaitility.await().until(() -> instance.state() == ApplicationState.ERROR);
            assertThat(instance.failure()).hasMessageContaining("raise " + limit);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void a_result_that_is_too_large_between_tiny_ones_stops_the_application(String guarantee) {
        String out = cluster.newTopic("out", 1);
        try (var instances = new Instances(cluster, largeBetweenTiny(out), Map.of("processing.guarantee", guarantee))) {
            StreamsApplication instance = instances.start("a");

            Awaitility.await().until(() -> instance.state() == ApplicationState.ERROR);
            assertThat(instance.failure()).hasMessageContaining("A record can't be written to " + out);
        }
    }

    @Test
    void a_handler_leaves_out_a_result_that_is_too_large_between_tiny_ones() {
        String out = cluster.newTopic("out", 1);
        var settings =
                Map.of("processing.guarantee", "at_least_once", "production.exception.handler", "log-and-continue");
        try (var instances = new Instances(cluster, largeBetweenTiny(out), settings)) {
            instances.start("a");

            Awaitility.await().until(() -> cluster.read(out).size() >= 2);
            assertThat(cluster.read(out)).map(record -> record.value().length).startsWith(1, 2);
        }
    }

    /** The broker refuses the smaller size, and the producer the larger one. */
    @ParameterizedTest
    @CsvSource({
        "repartition, 20000, none, at_least_once",
        "repartition, 20000, lz4, exactly_once_v2",
        "changelog, 20000, none, at_least_once",
        "changelog, 20000, lz4, exactly_once_v2",
        "changelog, 2000000, lz4, exactly_once_v2"
    })
    void a_record_that_is_too_large_for_an_internal_topic_stops_the_application_with_the_remedy(
            String kind, int bytes, String compression, String guarantee) {
        String in = cluster.newTopic("in", 1);
        cluster.produce(in, List.of(new Event("a", "1", 1), new Event("b", "" + bytes, 1), new Event("c", "1", 1)));
        var builder = new StreamsBuilder();
        KStream<String, byte[]> values = builder.stream(in, Consumed.with(Serdes.String(), Serdes.String()))
                .mapValues(size -> randomBytes(Integer.parseInt(size)));
        if (kind.equals("changelog")) {
            values.toTable(Materialized.<String, byte[]>as("rows")
                    .withKeySerde(Serdes.String())
                    .withValueSerde(Serdes.ByteArray()));
        } else {
            values.repartition(Repartitioned.with(Serdes.String(), Serdes.ByteArray()))
                    .foreach((key, value) -> {});
        }
        var settings =
                Map.of("processing.guarantee", guarantee, "compression.type", compression, "commit.interval.ms", 100);

        try (var instances = new Instances(cluster, builder.build(), settings)) {
            StreamsApplication instance = instances.start("a");
            Awaitility.await().until(() -> instance.state() == ApplicationState.ERROR);

            assertThat(instance.failure())
                    .hasMessageContainingAll(
                            "A record can't be written to",
                            "-" + kind,
                            ". Make the record smaller",
                            "the topic's max.message.bytes");
        }
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static Topology largeBetweenTiny(String out) {
        String in = cluster.newTopic("in", 1);
        cluster.produce(in, List.of(new Event("k", "v", 1)));
        var builder = new StreamsBuilder();
        builder.stream(in, Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(value -> List.of(value, value.repeat(20_000), value.repeat(2)))
                .to(out, Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }
}
