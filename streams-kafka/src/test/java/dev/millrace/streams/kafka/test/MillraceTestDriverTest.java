package dev.millrace.streams.kafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MillraceTestDriverTest {

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties config = new Properties();
    private final List<String> seen = new ArrayList<>();
    private MillraceTestDriver driver;
    private TestInputTopic<String, String> in;
    private TestOutputTopic<String, Long> out;

    @TempDir
    Path folder;

    private void start(int partitions) {
        config.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        driver = MillraceTestDriver.partitioned(builder.build(config), config, partitions);
        in = driver.createInputTopic("in", new StringSerializer(), new StringSerializer());
        out = driver.createOutputTopic("out", new StringDeserializer(), new LongDeserializer());
    }

    private void startCountingValues(int partitions) {
        builder.<String, String>stream(Pattern.compile("i."))
                .peek((key, value) -> seen.add(value))
                .groupBy((key, value) -> value)
                .count(Materialized.as("counts"))
                .toStream()
                .to("out");
        start(partitions);
    }

    @AfterEach
    void close() {
        if (driver != null) {
            driver.close();
        }
    }

    @Test
    void has_the_methods_of_kafkas_driver_and_topics() {
        assertThat(signatures(MillraceTestDriver.class)).containsAll(signatures(TopologyTestDriver.class));
        assertThat(signatures(TestInputTopic.class))
                .containsAll(signatures(org.apache.kafka.streams.TestInputTopic.class));
        assertThat(signatures(TestOutputTopic.class))
                .containsAll(signatures(org.apache.kafka.streams.TestOutputTopic.class));
    }

    private static List<String> signatures(Class<?> type) {
        return Stream.of(type.getMethods())
                .map(method -> method.getReturnType().getSimpleName() + " " + method.getName()
                        + List.of(method.getParameterTypes()))
                .toList();
    }

    @Test
    void brings_a_key_together_in_one_partition() {
        startCountingValues(3);
        in.pipeValueList(List.of("a", "a", "a"));

        assertThat(out.readValuesToList()).containsExactly(1L, 2L, 3L);
        assertThat(Stream.of(0, 1, 2)
                        .map(partition -> driver.stores(partition)
                                .getKeyValueStore("counts")
                                .get("a")))
                .containsExactlyInAnyOrder(3L, null, null);
    }

    @Test
    void shows_input_in_the_wrong_partition() {
        builder.stream("in").groupByKey().count().toStream().to("out");
        start(2);
        in.pipeToPartition(0, new TestRecord<>("a", "x"));
        in.pipeToPartition(1, new TestRecord<>("a", "x"));

        assertThat(out.readValuesToList()).containsExactly(1L, 1L);
    }

    @Test
    void counts_exactly_when_keys_repeat_only_after_a_commit() {
        startCountingValues(1);
        driver.setAutoCommit(false);
        List<String> keys =
                IntStream.range(0, 5_000).mapToObj(Integer::toString).toList();

        for (long round = 1; round <= 3; round++) {
            in.pipeValueList(keys);
            driver.commit();

            assertThat(out.readValuesToList()).hasSameSizeAs(keys).containsOnly(round);
        }
    }

    @Test
    void an_open_iterator_keeps_its_cached_rows_across_a_commit() {
        builder.table("in", Materialized.as("rows"));
        start(1);
        driver.setAutoCommit(false);
        IntStream.range(0, 2_000).forEach(key -> in.pipeInput("key" + key, "value"));

        try (var rows = driver.stores(0).getKeyValueStore("rows").all()) {
            driver.commit();

            assertThat(rows).toIterable().hasSize(2_000);
        }
    }

    @Test
    void combines_updates_between_commits() {
        startCountingValues(1);
        driver.setAutoCommit(false);
        in.pipeValueList(List.of("a", "a", "a"));
        assertThat(out.isEmpty()).isTrue();

        driver.commit();
        assertThat(out.readValuesToList()).containsExactly(3L);
    }

    @Test
    void repeats_uncommitted_input_after_a_crash_and_counts_it_once() {
        startCountingValues(1);
        in.pipeInput("a");
        driver.setAutoCommit(false);
        in.pipeInput("a");
        driver.crash();
        driver.commit();

        assertThat(seen).hasSize(3);
        assertThat(out.readValuesToList()).containsExactly(1L, 2L);
    }

    @Test
    void repeats_nothing_after_a_rebalance() {
        startCountingValues(1);
        driver.setAutoCommit(false);
        in.pipeInput("a");
        driver.rebalance();

        assertThat(seen).hasSize(1);
        assertThat(driver.getKeyValueStore("counts").get("a")).isEqualTo(1L);
    }

    @Test
    void loses_a_store_without_a_changelog_in_a_crash() {
        builder.stream("in")
                .groupByKey()
                .count(Materialized.<Object, Long>as(Stores.inMemoryKeyValueStore("counts"))
                        .withLoggingDisabled())
                .toStream()
                .to("out");
        start(1);
        in.pipeInput("a", "x");
        driver.crash();
        in.pipeInput("a", "x");

        assertThat(out.readValuesToList()).containsExactly(1L, 1L);
    }

    @Test
    void restores_the_records_that_wait_in_a_join_with_a_grace_period() {
        KTable<String, String> table = builder.table(
                "table",
                Materialized.<String, String>as(
                        Stores.persistentVersionedKeyValueStore("versions", Duration.ofDays(1))));
        builder.<String, String>stream("in")
                .leftJoin(
                        table,
                        (value, row) -> value,
                        Joined.<String, String, String>as("join").withGracePeriod(Duration.ofMillis(10)))
                .foreach((key, value) -> seen.add(value));
        start(1);
        in.pipeInput("key", "first", 100);
        driver.crash();
        in.pipeInput("key", "second", 100);
        in.pipeInput("key", "waits", 120);

        assertThat(seen).containsExactly("first", "second");
    }

    @Test
    void waits_for_an_empty_input_as_long_as_configured() {
        builder.<String, String>stream(List.of("in", "other")).foreach((key, value) -> seen.add(value));
        config.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, 100);
        start(1);
        in.pipeValueList(List.of("a", "b"));
        driver.crash();
        assertThat(seen).isEmpty();

        driver.advanceWallClockTime(Duration.ofMillis(100));
        assertThat(seen).containsExactly("a", "b");
    }

    @Test
    void names_the_remedy_for_a_wrong_call() {
        startCountingValues(2);

        assertThatThrownBy(() -> driver.getKeyValueStore("counts")).hasMessageContaining("stores(partition)");
        assertThatThrownBy(() -> driver.stores(0).getStateStore("counts")).hasMessageContaining("KeyValueStore()");
        assertThatThrownBy(() -> in.pipeToPartition(2, new TestRecord<>("a"))).hasMessageContaining("from 0 to 1");
        assertThatThrownBy(out::readValue).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void leaves_no_files_and_takes_no_input_after_close() {
        startCountingValues(1);
        in.pipeInput("a");
        driver.close();

        assertThat(folder).isEmptyDirectory();
        assertThatThrownBy(() -> in.pipeInput("a")).hasMessageContaining("closed");
    }
}
