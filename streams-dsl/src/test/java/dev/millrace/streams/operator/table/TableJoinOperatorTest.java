package dev.millrace.streams.operator.table;

import static dev.millrace.streams.operator.table.TableFixture.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Repartitioned;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TableJoinOperatorTest {

    @AutoClose
    private final TableFixture test = new TableFixture();

    private static String pair(Object left, Object right) {
        return left + "+" + right;
    }

    @Test
    void a_change_of_either_side_updates_the_result() {
        test.start(test.table("left").join(test.table("right"), TableJoinOperatorTest::pair), 3);
        test.put("left", "k", "a");
        test.put("right", "k", "x");
        test.put("left", "k", "b");
        test.put("right", "k", null);
        assertThat(test.changes()).containsExactly("k=a+x", "k=b+x", "k=null");
    }

    @Test
    void two_rows_that_are_deleted_within_one_commit_lose_their_result() {
        test.start(test.table("left").join(test.table("right"), TableJoinOperatorTest::pair), 1)
                .commitWhenTold();
        test.put("left", "k", "a");
        test.put("right", "k", "x");
        test.skipChanges();
        test.put("left", "k", null);
        test.put("right", "k", null);
        assertThat(test.changes()).containsExactly("k=null");
    }

    @Test
    void two_rows_that_change_within_one_commit_leave_their_old_group_once() {
        KTable<String, Long> counts = test.table("left")
                .leftJoin(test.table("right"), TableJoinOperatorTest::pair)
                .groupBy((key, both) -> KeyValue.pair(both, both))
                .count();
        test.start(counts, 1).commitWhenTold();
        test.put("left", "k", "a");
        test.put("right", "k", "x");
        test.skipChanges();
        test.put("left", "k", "b");
        test.put("right", "k", "y");
        assertThat(test.changes()).containsExactly("a+x=0", "b+y=1");
    }

    @Test
    void a_table_that_is_joined_with_itself_passes_deletions_on() {
        KTable<String, String> table = test.table("left");
        test.start(table.join(table, TableJoinOperatorTest::pair), 1);
        test.put("left", "k", "a");
        test.put("left", "k", null);
        assertThat(test.changes()).containsExactly("k=a+a", "k=a+a", "k=null");
    }

    @Test
    void a_result_with_a_partner_that_existed_only_in_a_cache_is_corrected() {
        KTable<String, String> left = test.builder.table(
                "left",
                Consumed.with(TEXT, TEXT),
                Materialized.<String, String>as("left").withCachingDisabled());
        test.start(
                        left.leftJoin(
                                test.builder
                                        .table("right", Consumed.with(TEXT, TEXT), Materialized.as("right"))
                                        .filter((key, value) -> true),
                                TableJoinOperatorTest::pair),
                        1)
                .commitWhenTold();
        test.put("right", "k", "x");
        test.put("left", "k", "a");
        test.put("right", "k", null);
        assertThat(test.changes()).containsExactly("k=a+x", "k=a+null");
    }

    @Test
    void a_change_that_reaches_one_side_before_it_changes_the_other_has_the_right_old_values() {
        KTable<String, String> table = test.table("left");
        KTable<String, String> first = table.filter((key, value) -> true);
        KTable<String, String> second =
                table.toStream().toTable(Materialized.<String, String>as("copy").withCachingDisabled());
        test.start(
                first.join(second, TableJoinOperatorTest::pair)
                        .groupBy((key, both) -> KeyValue.pair(both, both))
                        .count(),
                1);
        test.put("left", "k", "a");
        test.put("left", "k", "b");
        assertThat(test.changes()).containsExactly("a+a=1", "a+a=0", "b+a=1", "b+a=0", "b+b=1");
    }

    @Test
    void keys_without_equals_have_the_right_old_values() {
        KTable<byte[], String> table = test.builder.table("left", Consumed.with(Serdes.ByteArray(), TEXT));
        KTable<String, Long> counts = table.join(
                        table.mapValues(value -> value + value, Materialized.as("doubled")),
                        TableJoinOperatorTest::pair)
                .groupBy((key, both) -> KeyValue.pair(both, both))
                .count();
        test.start(counts, 1);
        test.put("left", "k", "a");
        test.put("left", "k", null);
        assertThat(test.changes()).containsExactly("a+aa=1", "a+aa=1", "a+aa=0");
    }

    @Test
    void windowed_tables_are_joined_by_key_and_window_also_if_the_window_closes_within_the_commit() {
        TimeWindowedKStream<String, String> windows = test.builder.stream("in", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)));
        test.start(
                        windows.count()
                                .join(
                                        windows.reduce(String::concat),
                                        TableJoinOperatorTest::pair,
                                        Materialized.as("both")),
                        2)
                .commitWhenTold();
        test.put("in", "k", "a", 1);
        test.put("in", "k", "b", 2);
        test.put("in", "k", "c", 25);
        assertThat(test.changes()).containsExactly("k@0=2+ab", "k@20=1+c");
    }

    @Test
    void a_stream_looks_up_the_result() {
        KTable<String, String> both = test.table("left").outerJoin(test.table("right"), TableJoinOperatorTest::pair);
        test.start(
                test.builder.stream("in", Consumed.with(TEXT, TEXT))
                        .join(both, TableJoinOperatorTest::pair)
                        .toTable(),
                2);
        test.put("right", "k", "x");
        test.put("in", "k", "event");
        assertThat(test.changes()).containsExactly("k=event+null+x");
    }

    @Test
    void tables_with_different_numbers_of_partitions_are_refused() {
        KTable<String, String> narrow = test.table("right")
                .toStream()
                .repartition(Repartitioned.numberOfPartitions(2))
                .toTable();
        assertThatThrownBy(() -> test.start(test.table("left").join(narrow, TableJoinOperatorTest::pair), 3))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("must have equally many partitions", "left has 3");
    }
}
