package dev.millrace.streams.stage;

import static dev.millrace.streams.operator.table.TableFixture.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.table.TableFixture;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.serde.WindowedSerde;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The rows of a windowed aggregate are in the partitions of their keys without the window. They must still meet records with whole keys. */
class TableKeysTest {

    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");

    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10));

    @AutoClose
    private final TableFixture test = new TableFixture();

    private final KTable<Windowed<String>, Long> counts = test.builder.stream("visits", Consumed.with(TEXT, TEXT))
            .groupByKey()
            .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
            .count();

    private static Windowed<String> inFirstWindow(String key, String value) {
        return new Windowed<>(key, new Window(0, 10));
    }

    private KStream<Windowed<String>, String> queries() {
        return test.builder.stream("queries", Consumed.with(TEXT, TEXT)).selectKey(TableKeysTest::inFirstWindow);
    }

    private KTable<Windowed<String>, String> queryTable() {
        return queries().toTable(Materialized.with(new WindowedSerde<>(TEXT, 10), TEXT));
    }

    @Test
    void a_stream_with_windowed_keys_finds_the_aggregates() {
        assertAllMatch(queries().join(counts, (query, count) -> count).toTable(), "visits", "queries");
    }

    @Test
    void the_stream_of_the_aggregates_finds_the_rows_of_a_table_with_windowed_keys() {
        assertAllMatch(
                counts.toStream().join(queryTable(), (count, query) -> count).toTable(), "queries", "visits");
    }

    @Test
    void a_table_with_windowed_keys_meets_the_aggregates_on_its_right() {
        assertAllMatch(queryTable().join(counts, (query, count) -> count), "visits", "queries");
    }

    @Test
    void a_table_with_windowed_keys_meets_the_aggregates_on_its_left() {
        assertAllMatch(counts.join(queryTable(), (count, query) -> count), "visits", "queries");
    }

    @Test
    void a_windowed_foreign_key_finds_its_aggregate() {
        assertAllMatch(
                test.table("queries").join(counts, TableKeysTest::inFirstWindow, (query, count) -> count),
                "visits",
                "queries");
    }

    @Test
    void the_stream_of_the_aggregates_meets_a_stream_with_windowed_keys_on_its_right() {
        assertAllMatch(
                counts.toStream().join(queries(), (count, query) -> count, NEAR).toTable(), "visits", "queries");
    }

    @Test
    void the_stream_of_the_aggregates_meets_a_stream_with_windowed_keys_on_its_left() {
        assertAllMatch(
                queries().join(counts.toStream(), (query, count) -> count, NEAR).toTable(), "visits", "queries");
    }

    @Test
    void ranks_that_are_joined_by_a_foreign_key_meet_other_ranks() {
        KTable<String, String> queries = test.table("queries");
        var named = counts.topN(1, (key, count) -> key.key(), Comparator.<Long>reverseOrder())
                .join(queries, ranked -> ranked.key().key(), (ranked, query) -> ranked.value());
        var others = queries.topN(1, (key, query) -> key, Comparator.<String>naturalOrder());
        assertAllMatch(named.join(others, (count, other) -> count), "queries", "visits");
    }

    @Test
    void the_stream_of_the_aggregates_is_grouped_with_a_merged_stream_of_windowed_keys() {
        KStream<Windowed<String>, Long> others =
                queries().mapValues(query -> 1L).repartition();
        assertAllMatch(
                counts.toStream()
                        .merge(others)
                        .groupByKey()
                        .count()
                        .filter((key, count) -> count == 2)
                        .mapValues(count -> 1L),
                "visits",
                "queries");
    }

    @Test
    void merged_streams_are_grouped_although_only_one_has_a_key_serde() {
        assertAllMatch(countsOfBoth(Repartitioned.with(InferredSerde.placeholder(), TEXT)), "numbers", "others");
    }

    @Test
    void merged_streams_are_refused_if_only_the_task_can_tell_that_their_partitions_differ() {
        assertThatThrownBy(() -> test.start(countsOfBoth(Repartitioned.with(null, TEXT)), 4))
                .hasMessageContaining("give both the same key serde");
    }

    private KTable<Integer, Long> countsOfBoth(Repartitioned<Integer, String> second) {
        KStream<Integer, String> one = numbered("numbers").repartition(Repartitioned.with(Serdes.Integer(), TEXT));
        return one.merge(numbered("others").repartition(second))
                .groupByKey()
                .count()
                .filter((key, count) -> count == 2)
                .mapValues(count -> 1L);
    }

    private KStream<Integer, String> numbered(String topic) {
        return test.builder.stream(topic, Consumed.with(TEXT, TEXT)).selectKey((key, value) -> KEYS.indexOf(key));
    }

    private void assertAllMatch(KTable<?, Long> joined, String firstTopic, String secondTopic) {
        test.start(joined, 4);
        KEYS.forEach(key -> test.put(firstTopic, key, ""));
        KEYS.forEach(key -> test.put(secondTopic, key, ""));
        assertThat(test.changes()).hasSameSizeAs(KEYS).allMatch(change -> change.endsWith("=1"));
    }
}
