package dev.millrace.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.KGroupedTable;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A function of a table fails on a row, and the policy is log-and-continue. */
class RowFunctionTest {

    private static final Map<String, String> SETTINGS = Map.of("processing.exception.handler", "log-and-continue");

    /** Each parses the rows in another place. The second table has the row "a". */
    enum Failing {
        SELECTOR((rows, other) -> rows.groupBy((key, text) -> KeyValue.pair("all", "" + Long.parseLong(text)))),
        FILTER((rows, other) -> all(rows.filter((key, text) -> Long.parseLong(text) > 0))),
        STORED_FILTER((rows, other) ->
                all(rows.filter((key, text) -> Long.parseLong(text) > 0, Materialized.as("positive")))),
        MAPPER((rows, other) -> all(rows.mapValues(text -> parsed(text)))),
        MAPPER_BEFORE_A_JOIN(
                (rows, other) -> all(other.join(rows.mapValues(text -> parsed(text)), (row, text) -> text))),
        JOINER((rows, other) -> all(rows.leftJoin(other, (text, row) -> parsed(text)))),
        FOREIGN_KEY((rows, other) ->
                all(rows.join(other, text -> Long.parseLong(text) > 0 ? "a" : "b", (text, row) -> text))),
        FOREIGN_KEY_JOINER((rows, other) -> all(rows.join(other, text -> "a", (text, row) -> parsed(text))));

        final BiFunction<KTable<String, String>, KTable<String, String>, KGroupedTable<String, String>> grouped;

        Failing(BiFunction<KTable<String, String>, KTable<String, String>, KGroupedTable<String, String>> grouped) {
            this.grouped = grouped;
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_row_is_in_no_sum_until_its_next_change_and_fails_once(Failing failing) {
        try (var driver = driver(failing.grouped)) {
            assertThat(sumsAfter(driver, "1", "no number", "20", "300")).containsExactly(1L, 0L, 20L, 300L);
            assertThat(driver.counters().failed.sum()).isEqualTo(1);
        }
    }

    @Test
    void a_stored_mapper_keeps_the_last_result() {
        try (var driver = driver((rows, other) ->
                all(rows.mapValues(text -> parsed(text), Materialized.<String, String>as("parsed"))))) {
            assertThat(sumsAfter(driver, "1", "no number", "20")).containsExactly(1L, 1L, 20L);
        }
    }

    @Test
    void a_value_that_adder_and_subtractor_refuse_is_in_no_sum() {
        try (var driver = driver((rows, other) -> all(rows))) {
            assertThat(sumsAfter(driver, "1", "no number", "20", "300")).containsExactly(1L, 0L, 20L, 300L);
        }
    }

    private static TopologyDriver driver(
            BiFunction<KTable<String, String>, KTable<String, String>, KGroupedTable<String, String>> grouped) {
        var builder = new StreamsBuilder();
        grouped.apply(
                        builder.table("rows", String.class, String.class),
                        builder.table("other", String.class, String.class))
                .aggregate(
                        () -> 0L,
                        (key, text, sum) -> sum + Long.parseLong(text),
                        (key, text, sum) -> sum - Long.parseLong(text),
                        Materialized.as("sums"));
        return new TopologyDriver(builder.build(), SETTINGS, 1);
    }

    private static List<Long> sumsAfter(TopologyDriver driver, String... values) {
        driver.createInputTopic("other", String.class).pipeInput("a", "row");
        var sums = new ArrayList<Long>();
        for (String value : values) {
            driver.createInputTopic("rows", String.class).pipeInput("a", value);
            sums.add(driver.<String, Long>getKeyValueStore("sums").get("all"));
        }
        return sums;
    }

    private static KGroupedTable<String, String> all(KTable<String, String> rows) {
        return rows.groupBy((key, text) -> KeyValue.pair("all", text));
    }

    private static String parsed(String text) {
        return Long.toString(Long.parseLong(text));
    }
}
