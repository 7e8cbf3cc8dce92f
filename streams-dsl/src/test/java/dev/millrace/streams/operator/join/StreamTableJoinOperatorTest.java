package dev.millrace.streams.operator.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.JoinedStream;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class StreamTableJoinOperatorTest {

    private static final Serde<String> TEXT = Serdes.String();

    private final StreamsBuilder builder = new StreamsBuilder();

    /** The value of an order is its customer; an empty one stands for none. */
    private final JoinedStream<String, String, String> joined = builder.stream("orders", Consumed.with(TEXT, TEXT))
            .selectKey((id, customer) -> customer.isEmpty() ? null : customer)
            .join(
                    builder.table("customers", Consumed.with(TEXT, TEXT)),
                    (customer, country) -> customer + " in " + country);

    @Test
    void a_record_meets_its_row_in_any_partition() {
        joined.to("out", Produced.with(TEXT, TEXT));

        try (var driver = run("ada", "bob", "cy", "dee")) {
            assertThat(values(driver, "out")).containsExactly("ada in UK", "bob in UK", "cy in UK", "dee in UK");
        }
    }

    @Test
    void records_without_a_row_or_a_key_are_counted() {
        try (var driver = run("ada", "eve", "")) {
            assertThat(driver.counters().droppedUnmatched.sum()).isEqualTo(2);
        }
    }

    @Test
    void records_without_a_row_or_a_key_go_to_the_stream_that_reads_them() {
        joined.onUnmatched(orders -> orders.to("unmatched"));

        try (var driver = run("ada", "eve", "")) {
            assertThat(values(driver, "unmatched")).containsExactly("eve", "");
            assertThat(driver.counters().droppedUnmatched.sum()).isZero();
        }
    }

    @Test
    void a_topic_may_be_read_as_a_table_and_as_a_stream() {
        builder.stream("customers", Consumed.with(Serdes.String(), Serdes.String()))
                .to("changes");

        try (var driver = run()) {
            assertThat(values(driver, "changes")).hasSize(4);
        }
    }

    @Test
    void a_second_reading_with_another_serde_is_refused() {
        assertThatThrownBy(() -> builder.table("orders", Consumed.with(TEXT, Serdes.Long())))
                .hasMessageContaining("is read twice");
        assertThatThrownBy(() -> builder.stream("customers", Consumed.with(TEXT, Serdes.Long())))
                .hasMessageContaining("is read twice");
    }

    private TopologyDriver run(String... orders) {
        var driver = new TopologyDriver(builder.build(), Map.of(), 3);
        for (String customer : List.of("ada", "bob", "cy", "dee")) {
            driver.createInputTopic("customers", TEXT.serializer(), TEXT.serializer())
                    .pipeInput(customer, "UK");
        }
        for (String customer : orders) {
            driver.createInputTopic("orders", TEXT.serializer(), TEXT.serializer())
                    .pipeInput("order", customer);
        }
        return driver;
    }

    private static List<String> values(TopologyDriver driver, String topic) {
        return driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer()).readRecordsToList().stream()
                .map(TestRecord::value)
                .toList();
    }
}
