package dev.millrace.pipeline.job;

import static dev.millrace.pipeline.job.JobCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.state.StoreReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both jobs have the same stores. A record's key is a word, a colon and its event time in seconds. */
@Tag("long")
class JobViewTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private static final int LATE = 12;

    private static JobCluster cluster;

    private static String word(Object text) {
        return text.toString().split(":", -1)[0];
    }

    private static long timeMs(Object text) {
        return 1000 * Long.parseLong(text.toString().split(":", -1)[1]);
    }

    public static final class Own implements Job {
        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            KStream<String, String> input = builder.stream(
                    "own-in",
                    Consumed.with(Serdes.String(), Serdes.String())
                            .withTimestampExtractor((record, partitionTimeMs) -> timeMs(record.value())));
            var words = input.groupBy((key, value) -> word(key));
            words.windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, DAY)).count(Materialized.as("minutes"));
            words.windowedBy(SessionWindows.ofInactivityGapAndGrace(MINUTE, DAY))
                    .count(Materialized.as("sessions"));
            input.groupBy((key, value) -> (long) word(key).length(), Grouped.with(Serdes.Long(), Serdes.String()))
                    .count(Materialized.as("lengths"));
            builder.stream(
                            "own-times-in",
                            Consumed.with(Serdes.String(), Serdes.String())
                                    .withTimestampExtractor((record, partitionTimeMs) -> timeMs(record.value())))
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                    .count(Materialized.as("strict"));
            input.leftJoin(
                    builder.<String, String>globalTable("names-in", Materialized.as("names")),
                    (key, value) -> key,
                    (value, name) -> value);
            return builder.build();
        }
    }

    public static final class OfKafka implements KafkaJob {
        @Override
        public org.apache.kafka.streams.Topology build(JobContext context, Properties config) {
            var builder = new org.apache.kafka.streams.StreamsBuilder();
            var input = builder.stream(
                    "kafka-in",
                    org.apache.kafka.streams.kstream.Consumed.with(Serdes.String(), Serdes.String())
                            .withTimestampExtractor((record, partitionTimeMs) -> timeMs(record.value())));
            var words = input.groupBy((key, value) -> word(key));
            words.windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(MINUTE, DAY))
                    .count(org.apache.kafka.streams.kstream.Materialized.as("minutes"));
            words.windowedBy(org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapAndGrace(MINUTE, DAY))
                    .count(org.apache.kafka.streams.kstream.Materialized.as("sessions"));
            input.groupBy(
                            (key, value) -> (long) word(key).length(),
                            org.apache.kafka.streams.kstream.Grouped.with(Serdes.Long(), Serdes.String()))
                    .count(org.apache.kafka.streams.kstream.Materialized.as("lengths"));
            builder.stream(
                            "kafka-times-in",
                            org.apache.kafka.streams.kstream.Consumed.with(Serdes.String(), Serdes.String())
                                    .withTimestampExtractor((record, partitionTimeMs) -> timeMs(record.value())))
                    .groupByKey()
                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeWithNoGrace(MINUTE))
                    .count(org.apache.kafka.streams.kstream.Materialized.as("strict"));
            builder.globalTable("names-in", org.apache.kafka.streams.kstream.Materialized.as("names"));
            return builder.build(config);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = new JobCluster(folder);
        cluster.createTopics("names");
        cluster.send("names", "ann");
        for (String job : List.of("own", "kafka")) {
            cluster.createTopics(job);
            cluster.createTopics(job + "-times");
            cluster.sendInOrder(
                    job + "-times",
                    IntStream.rangeClosed(0, LATE)
                            .mapToObj(number -> "a:" + (number == 0 ? 1000 : number))
                            .toList());
            cluster.send(job, "a:1", "a:2", "a:200", "bb:1");
            cluster.worker.put(
                    job, JobCluster.config(job, (job.equals("own") ? Own.class : OfKafka.class).getName(), 1));
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static JobTask task(String job) {
        cluster.awaitInstances(job, 1, RunState.RUNNING);
        return (JobTask) cluster.worker.views().jobTasks(job).get(0);
    }

    private static JobView view(String job) {
        return task(job).view();
    }

    private static StoreRows lookUp(String job, String store, @Nullable String key) {
        return view(job).lookUp(store, key).stream()
                .map(CompletableFuture::join)
                .reduce(StoreRows.NONE, StoreRows::plus);
    }

    private static List<String> rows(String job, String store, @Nullable String key) {
        return lookUp(job, store, key).rows().stream()
                .map(row -> row.key()
                        + (row.window() == null
                                ? ""
                                : "@" + row.window().start() + "-"
                                        + row.window().end())
                        + "=" + row.value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "kafka"})
    void finds_a_typed_key_and_refuses_other_text(String job) {
        until(() -> rows(job, "lengths", "1").equals(List.of("1=3"))
                && rows(job, "lengths", null).size() == 2);

        assertThat(rows(job, "lengths", null)).containsExactlyInAnyOrder("1=3", "2=1");
        assertThat(rows(job, "lengths", "7")).isEmpty();
        assertThat(lookUp(job, "lengths", "7").partitions()).containsExactly(0, 1);
        assertThatThrownBy(() -> lookUp(job, "lengths", "seven")).hasMessageContaining("keys of type Long");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "kafka"})
    void finds_the_windows_and_sessions_of_a_key_with_the_latest_first(String job) {
        until(() -> rows(job, "minutes", "a").equals(List.of("a@180000-240000=1", "a@0-60000=2")));
        until(() -> rows(job, "sessions", "a").equals(List.of("a@200000-200000=1", "a@1000-2000=2")));

        assertThat(lookUp(job, "sessions", "a").kind()).isEqualTo(StoreReader.Kind.SESSION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "kafka"})
    void finds_the_row_of_a_global_table_once(String job) {
        until(() -> !rows(job, "names", "ann").isEmpty());

        assertThat(rows(job, "names", "ann")).containsExactly("ann=\"ann\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "kafka"})
    void counts_dropped_records_by_operator_and_keeps_the_last_ones(String job) {
        until(() -> view(job).dropped().stream()
                        .mapToLong(DroppedRecords.Tally::count)
                        .sum()
                == LATE);

        DroppedRecords.Tally tally = view(job).dropped().get(0);
        assertThat(view(job).topology().operators())
                .filteredOn(operator -> operator.name().equals(tally.operator()))
                .flatExtracting(JobTopology.Operator::stores)
                .containsExactly("strict");
        assertThat(tally.samples())
                .extracting(DroppedRecords.Sample::timestampMs)
                .hasSize(DroppedRecords.SAMPLES_MAX)
                .startsWith(LATE * 1000L, (LATE - 1) * 1000L);
        assertThat(tally.samples().get(0).position())
                .isEqualTo(new DroppedRecords.Position(job + "-times-in", 0, LATE));
    }

    @Test
    void only_a_job_of_kafka_streams_has_dropped_records_without_a_cause() {
        until(() -> Long.valueOf(LATE).equals(task("kafka").figures().droppedWithoutCause()));

        assertThat(task("own").figures().droppedWithoutCause()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "kafka"})
    void describes_the_topology_with_the_topics_of_the_broker(String job) {
        JobTopology topology = view(job).topology();

        assertThat(topology.storeNames())
                .containsExactlyInAnyOrder("minutes", "sessions", "lengths", "names", "strict");
        assertThat(topology.operators())
                .flatExtracting(JobTopology.Operator::reads)
                .contains(job + "-in", "names-in");
        assertThat(topology.operators())
                .flatExtracting(JobTopology.Operator::writes)
                .isNotEmpty()
                .allMatch(topic -> view(job).subTopologyOf(topic).isPresent());
    }
}
