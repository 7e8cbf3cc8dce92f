package dev.millrace.streams.kstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** The overloads that programs bring from Kafka Streams. */
class OverloadsTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Long> NUMBER = Serdes.Long();
    private static final Map<String, Object> TEXT_BY_DEFAULT =
            Map.of("default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class);

    private final StreamsBuilder builder = new StreamsBuilder();

    record Order(long amount) {}

    @Test
    void several_topics_are_read_with_the_default_serdes_and_counted_under_a_name() {
        builder.stream(List.of("a", "b"))
                .groupByKey()
                .count(Named.as("counting"))
                .toStream()
                .to("out");
        Topology topology = builder.build();
        assertThat(topology.describe()).contains("Processor: counting ");
        try (var driver = new TopologyDriver(topology, TEXT_BY_DEFAULT, 1)) {
            pipe(driver, "a", "key", "x");
            pipe(driver, "b", "key", "y");
            assertThat(driver.createOutputTopic("out", TEXT.deserializer(), NUMBER.deserializer())
                            .readValuesToList())
                    .containsExactly(1L, 2L);
        }
    }

    @Test
    void several_topics_are_read_as_a_class() {
        builder.stream(List.of("a", "b"), Order.class).to("out");
        try (var driver = new TopologyDriver(builder.build())) {
            driver.createInputTopic("a", Order.class).pipeInput("key", new Order(1));
            driver.createInputTopic("b", Order.class).pipeInput("key", new Order(2));
            assertThat(driver.createOutputTopic("out", Order.class).readValuesToList())
                    .containsExactly(new Order(1), new Order(2));
        }
    }

    @Test
    void an_option_with_one_serde_leaves_the_other_to_the_default() {
        KStream<String, String> in = builder.stream("in");
        in.groupBy((key, value) -> Long.valueOf(value), Grouped.keySerde(NUMBER))
                .reduce(String::concat)
                .toStream()
                .to("by-number", Produced.keySerde(NUMBER));
        in.map((key, value) -> KeyValue.pair("all", Long.valueOf(value)))
                .groupByKey(Grouped.valueSerde(NUMBER))
                .reduce(Long::sum)
                .toStream()
                .to("sums", Produced.valueSerde(NUMBER));
        try (var driver = new TopologyDriver(builder.build(), TEXT_BY_DEFAULT, 1)) {
            pipe(driver, "in", "key", "7");
            assertThat(driver.createOutputTopic("by-number", NUMBER.deserializer(), TEXT.deserializer())
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of(7L, "7"));
            assertThat(driver.createOutputTopic("sums", TEXT.deserializer(), NUMBER.deserializer())
                            .readKeyValuesToMap())
                    .isEqualTo(Map.of("all", 7L));
        }
    }

    @Test
    void a_join_with_three_serdes_repartitions_the_stream_with_the_first_two() {
        builder.<String, String>stream("in")
                .map((key, value) -> KeyValue.pair(value, 7L))
                .join(
                        builder.<String, String>table("rows"),
                        (number, row) -> row + number,
                        Joined.with(TEXT, NUMBER, TEXT))
                .to("out");
        try (var driver = new TopologyDriver(builder.build(), TEXT_BY_DEFAULT, 2)) {
            pipe(driver, "rows", "row", "number ");
            pipe(driver, "in", "key", "row");
            assertThat(driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                            .readValuesToList())
                    .containsExactly("number 7");
        }
    }

    private static void pipe(TopologyDriver driver, String topic, String key, String value) {
        driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(key, value);
    }
}
