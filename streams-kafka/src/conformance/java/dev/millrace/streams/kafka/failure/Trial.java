package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.streams.kafka.EmbeddedCluster;
import dev.millrace.streams.kafka.MillraceStreams;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;

/** One run of a scenario on one runtime, with an application id and topics of its own. */
final class Trial implements AutoCloseable {

    enum Runtime {
        KAFKA_STREAMS,
        MILLRACE
    }

    final EmbeddedCluster cluster;
    final String id = "trial-" + UUID.randomUUID();
    final String in = id + "-in";
    final String out = id + "-out";
    final Path stateDir;
    final Properties config = new Properties();

    /** The failures that the handlers of the instances have received. */
    final List<Throwable> failures = new CopyOnWriteArrayList<>();

    volatile StreamThreadExceptionResponse response = StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    Time time = Time.SYSTEM;

    private final Runtime runtime;
    private final List<KafkaStreams> instances = new ArrayList<>();

    Trial(Runtime runtime, EmbeddedCluster cluster, Path folder) throws Exception {
        this.runtime = runtime;
        this.cluster = cluster;
        this.stateDir = folder.resolve(id);
        config.put("application.id", id);
        config.put("bootstrap.servers", cluster.bootstrap);
        config.put("state.dir", stateDir.toString());
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        config.put("statestore.cache.max.bytes", 0);
        config.put("commit.interval.ms", 100);
        config.put("consumer.heartbeat.interval.ms", 200);
        config.put("consumer.metadata.max.age.ms", 300);
        config.put("enable.metrics.push", false);
        createTopic(out, 1);
    }

    void createTopic(String name, int partitions) throws Exception {
        createTopic(name, partitions, Map.of());
    }

    void createTopic(String name, int partitions, Map<String, String> settings) throws Exception {
        cluster.admin
                .createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(settings)))
                .all()
                .get();
    }

    /** Creates a topic of one partition with records, each as KEY=VALUE. */
    void fill(String topic, String... records) throws Exception {
        createTopic(topic, 1);
        cluster.send(topic, records);
    }

    void deleteTopic(String name) throws Exception {
        cluster.admin.deleteTopics(List.of(name)).all().get();
    }

    KafkaStreams create(Consumer<StreamsBuilder> operators) {
        var builder = new StreamsBuilder();
        operators.accept(builder);
        Topology topology = builder.build();
        KafkaStreams streams = runtime == Runtime.MILLRACE
                ? new MillraceStreams(topology, config, time)
                : new KafkaStreams(topology, config, time);
        instances.add(streams);
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            return response;
        });
        return streams;
    }

    KafkaStreams start(Consumer<StreamsBuilder> operators) {
        KafkaStreams streams = create(operators);
        streams.start();
        return streams;
    }

    void copy(StreamsBuilder builder) {
        builder.stream(in).to(out);
    }

    void count(StreamsBuilder builder) {
        count(builder.stream(in), Materialized.as("counts"));
    }

    void count(KStream<String, String> words, Materialized<String, Long, KeyValueStore<Bytes, byte[]>> store) {
        words.groupByKey()
                .count(store)
                .toStream()
                .mapValues(count -> count.toString())
                .to(out);
    }

    /** Waits until the output has as many records, and returns all. */
    List<String> output(int count) {
        return cluster.read(out, count);
    }

    /** Sends the first records of the input, each after the commit of the one before, so that their results share no batch. */
    void sendOneByOne(String... records) {
        for (int offset = 0; offset < records.length; offset++) {
            cluster.send(in, records[offset]);
            awaitCommit(in, offset + 1L);
        }
    }

    void awaitCommit(String topic, long offset) {
        until(() -> {
            OffsetAndMetadata committed = cluster.admin
                    .listConsumerGroupOffsets(id)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(topic, 0));
            return committed != null && committed.offset() >= offset;
        });
    }

    /** Waits for ERROR, and returns the classes of the handler's first failure and of its causes. */
    List<String> error(KafkaStreams streams) {
        until(() -> streams.state() == State.ERROR);
        return Stream.iterate(failures.get(0), Objects::nonNull, Throwable::getCause)
                .map(failure -> failure.getClass().getSimpleName())
                .toList();
    }

    static void awaitRunning(KafkaStreams streams) {
        until(() -> streams.state() == State.RUNNING);
    }

    static void until(Callable<Boolean> condition) {
        await().dontCatchUncaughtExceptions().pollInSameThread().until(condition);
    }

    static void stop(KafkaStreams streams) {
        assertThat(streams.close(CloseOptions.timeout(Patience.LIMIT)
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)))
                .isTrue();
    }

    @Override
    public void close() {
        instances.forEach(Trial::stop);
    }
}
