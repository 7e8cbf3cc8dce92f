package dev.millrace.streams.kafka;

import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A new application with an input and an output topic for each test, under exactly-once and without caching. */
abstract class ApplicationFixture {

    static EmbeddedCluster cluster;

    final String id = "test-" + UUID.randomUUID();
    final String in = cluster.newTopic("in", 2);
    final String out = cluster.newTopic("out", 2);
    final Properties config = new Properties();
    private final List<KafkaStreams> instances = new ArrayList<>();

    @BeforeAll
    static void startBroker(@TempDir Path folder) {
        cluster = new EmbeddedCluster(folder);
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    @BeforeEach
    final void configure(@TempDir Path state) {
        config.putAll(Map.of(
                "application.id",
                id,
                "bootstrap.servers",
                cluster.bootstrap,
                "state.dir",
                state.toString(),
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class,
                "processing.guarantee",
                "exactly_once_v2",
                "statestore.cache.max.bytes",
                0,
                "heartbeat.interval.ms",
                100,
                "fetch.max.wait.ms",
                20));
    }

    @AfterEach
    final void closeInstances() {
        instances.forEach(instance -> instance.close(Patience.LIMIT));
    }

    final Topology topology(Consumer<StreamsBuilder> operators) {
        var builder = new StreamsBuilder();
        operators.accept(builder);
        return builder.build(config);
    }

    final MillraceStreams create(Consumer<StreamsBuilder> operators) {
        var streams = new MillraceStreams(topology(operators), config);
        instances.add(streams);
        return streams;
    }

    final MillraceStreams start(Consumer<StreamsBuilder> operators) {
        MillraceStreams streams = create(operators);
        streams.start();
        return streams;
    }

    static void until(BooleanSupplier condition) {
        await().until(condition::getAsBoolean);
    }
}
