package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LocalStateTest extends ApplicationFixture {

    private final Consumer<StreamsBuilder> counting = builder -> builder.<String, String>stream(in)
            .groupByKey()
            .count(Materialized.as("counts"))
            .toStream()
            .mapValues(count -> Long.toString(count))
            .to(out);

    @Test
    void replays_only_the_changes_of_other_instances(@TempDir Path elsewhere) {
        run(3, "a=", "a=", "a=");
        Object home = config.put("state.dir", elsewhere.toString());
        assertThat(run(4, "a=")).isEqualTo(3);
        config.put("state.dir", home);
        assertThat(run(5, "a=")).isEqualTo(1);
        assertThat(cluster.read(out, 5)).endsWith("a=4", "a=5");
    }

    @Test
    void is_dropped_with_its_changelog(@TempDir Path elsewhere) throws Exception {
        run(1, "a=");
        cluster.admin.deleteTopics(List.of(id + "-counts-changelog")).all().get();
        Object home = config.put("state.dir", elsewhere.toString());
        run(3, "a=", "a=");
        config.put("state.dir", home);
        assertThat(run(4, "a=")).isEqualTo(2);
        assertThat(cluster.read(out, 4)).containsExactly("a=1", "a=1", "a=2", "a=3");
    }

    @Test
    void has_no_changes_of_an_aborted_transaction() {
        run(1, "a=");
        var failed = new AtomicBoolean();
        MillraceStreams streams = create(builder -> builder.<String, String>stream(in)
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> {
                    if (count == 3 && !failed.getAndSet(true)) {
                        throw new IllegalStateException("Once");
                    }
                    return Long.toString(count);
                })
                .to(out));
        streams.setUncaughtExceptionHandler(
                error -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD);
        cluster.send(in, "a=", "a=", "a=");
        streams.start();
        assertThat(cluster.read(out, 4)).containsExactly("a=1", "a=2", "a=3", "a=4");
    }

    @Test
    void commits_early_when_the_memory_is_used_up_and_answers_queries_from_the_disk() {
        config.putAll(Map.of(
                "state.memory.max.bytes",
                65_536,
                "commit.interval.ms",
                600_000,
                "producer.transaction.timeout.ms",
                700_000));
        cluster.send(
                in,
                IntStream.range(0, 4000).mapToObj(index -> index % 2000 + "=").toArray(String[]::new));
        MillraceStreams streams = start(counting);
        cluster.read(out, 2000);
        until(() -> streams.state() == KafkaStreams.State.RUNNING
                && streams.application().metrics().processed() == 4000);
        ReadOnlyKeyValueStore<String, Long> counts =
                streams.store(StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore()));
        try (var all = counts.all()) {
            assertThat(all).toIterable().hasSize(2000).allMatch(row -> row.value == 2);
        }
    }

    @Test
    void is_restored_in_several_checkpoints_when_it_exceeds_the_memory(@TempDir Path elsewhere) {
        String[] keys = IntStream.range(0, 3000).mapToObj(key -> key + "=").toArray(String[]::new);
        run(3000, keys);
        run(6000, keys);
        config.putAll(Map.of(
                "state.dir", elsewhere.toString(),
                "state.memory.max.bytes", 65_536,
                "restore.consumer.max.poll.records", 100));

        assertThat(run(9000, keys)).isEqualTo(6000);
        assertThat(cluster.read(out, 9000))
                .filteredOn(result -> result.endsWith("=3"))
                .hasSize(3000);
    }

    @Test
    void of_an_input_topic_continues_at_the_committed_offset() {
        config.putAll(Map.of("topology.optimization", "all", "processing.guarantee", "at_least_once"));
        Consumer<StreamsBuilder> job =
                builder -> builder.table(in, Materialized.as("rows")).toStream().to(out);
        cluster.send(in, "a=1");
        MillraceStreams first = start(job);
        cluster.read(out, 1);
        first.close();
        MillraceStreams second = start(job);
        until(() -> second.state() == KafkaStreams.State.RUNNING);
        assertThat(second.store(StoreQueryParameters.fromNameAndType("rows", QueryableStoreTypes.keyValueStore()))
                        .get("a"))
                .isEqualTo("1");
        assertThat(second.application().metrics().restored()).isZero();
    }

    @Test
    void a_static_member_with_a_new_address_announces_it() {
        config.putAll(Map.of("group.instance.id", "one", "application.server", "localhost:1"));
        run(1, "a=");
        config.put("application.server", "localhost:2");
        MillraceStreams streams = start(counting);
        until(() -> streams.state() == KafkaStreams.State.RUNNING);
        assertThat(streams.metadataForAllStreamsClients())
                .extracting(StreamsMetadata::port)
                .containsExactly(2);
    }

    /** Counts the records with a new instance. Returns the number of records that it has restored. */
    private long run(int resultsInAll, String... records) {
        cluster.send(in, records);
        try (MillraceStreams streams = start(counting)) {
            cluster.read(out, resultsInAll);
            return streams.application().metrics().restored();
        }
    }
}
