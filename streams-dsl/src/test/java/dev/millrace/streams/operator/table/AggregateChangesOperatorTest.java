package dev.millrace.streams.operator.table;

import static dev.millrace.streams.operator.table.TableFixture.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KGroupedTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AggregateChangesOperatorTest {

    @AutoClose
    private final TableFixture test = new TableFixture();

    /** The first letter of a value is its group. */
    private final KGroupedTable<String, String> groups = test.table("in")
            .groupBy((key, value) -> KeyValue.pair(value.substring(0, 1), value), Grouped.with("letters", TEXT, TEXT));

    @Test
    void a_row_that_stays_in_its_group_is_one_update() {
        test.start(groups.count(Materialized.<String, Long>as("counts").withCachingDisabled()), 3);
        test.put("in", "k", "a1");
        test.put("in", "k", "a2");
        assertThat(test.changes()).containsExactly("a=1", "a=1");
    }

    @Test
    void a_row_that_moves_is_subtracted_from_its_old_group() {
        test.start(groups.count(), 1);
        test.put("in", "k", "a1");
        test.put("in", "k", "b1");
        test.put("in", "k", null);
        assertThat(test.changes()).containsExactly("a=1", "a=0", "b=1", "b=0");
    }

    @Test
    void aggregates_of_a_named_grouping_share_a_topic_with_the_bytes_of_Kafka_Streams() {
        TopologyDriver driver = test.start(
                groups.count().join(groups.reduce((all, value) -> value, (all, value) -> all), (count, last) -> last),
                1);
        test.put("in", "k", "a1");
        test.put("in", "k", "a2");
        test.put("in", "k", null);
        assertThat(driver.createOutputTopic("test-letters-repartition", TEXT.deserializer(), TEXT.deserializer())
                        .readRecordsToList())
                .extracting(TestRecord::value)
                .containsExactly("a1\1", "\4a2a1\2", "a2\0");
    }
}
