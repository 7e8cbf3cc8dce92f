package dev.millrace.streams.operator.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.KGroupedTable;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupByOperatorTest {

    @ParameterizedTest
    @ValueSource(strings = {"selector", "stored mapper"})
    void a_skipped_failure_leaves_the_sum_right(String failing) {
        var builder = new StreamsBuilder();
        KTable<String, String> rows = builder.table("rows", String.class, String.class);
        KGroupedTable<String, Long> grouped = failing.equals("selector")
                ? rows.groupBy((key, text) -> KeyValue.pair("all", Long.parseLong(text)))
                : rows.mapValues((key, text) -> Long.parseLong(text), Materialized.<String, Long>as("numbers"))
                        .groupBy((key, number) -> KeyValue.pair("all", number));
        grouped.reduce(Long::sum, (sum, number) -> sum - number).toStream().to("sums");

        try (var driver =
                new TopologyDriver(builder.build(), Map.of("processing.exception.handler", "log-and-continue"), 1)) {
            var input = driver.createInputTopic("rows", String.class);
            List.of("1", "no number", "20", "300").forEach(text -> input.pipeInput("row", text));

            assertThat(driver.createOutputTopic("sums", Long.class).readKeyValuesToMap())
                    .isEqualTo(Map.of("all", 300L));
        }
    }
}
