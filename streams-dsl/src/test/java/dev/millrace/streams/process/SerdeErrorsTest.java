package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.Map;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;

/** The error of a wrong serde names the operator, the place, the type, and the option that sets another serde. */
class SerdeErrorsTest {

    private static final Map<String, Object> TEXT_BY_DEFAULT = Map.of(
            "default.key.serde", Serdes.StringSerde.class,
            "default.value.serde", Serdes.StringSerde.class,
            "production.exception.handler", "log-and-continue");

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in");

    private AbstractThrowableAssert<?, ?> assertThatItFails() {
        return assertThatThrownBy(() -> {
                    try (var driver = new TopologyDriver(builder.build(), TEXT_BY_DEFAULT, 1)) {
                        driver.createInputTopic(
                                        "in",
                                        Serdes.String().serializer(),
                                        Serdes.String().serializer())
                                .pipeInput("k", "value");
                    }
                })
                .isInstanceOf(RecordFailedException.class);
    }

    @Test
    void a_key_that_does_not_fit_a_repartition_topic_ends_the_application_whatever_the_policy() {
        in.map((key, value) -> KeyValue.pair(value.length(), value))
                .groupByKey()
                .count();
        assertThatItFails()
                .hasMessageContaining("Operator 'KSTREAM-SINK-0000000004' can't write the key")
                .hasMessageContaining("topic 'test-KSTREAM-AGGREGATE-STATE-STORE-0000000002-repartition'")
                .hasMessageContaining("StringSerde was given java.lang.Integer")
                .hasMessageContaining("set the key serde in Grouped or Repartitioned, or default.key.serde")
                .hasMessageNotContaining("log-and-continue");
    }

    @Test
    void a_value_that_does_not_fit_an_output_topic() {
        in.mapValues(String::length).to("out");
        assertThatItFails()
                .hasMessageContaining("can't write the value for topic 'out'")
                .hasMessageContaining("StringSerde was given java.lang.Integer")
                .hasMessageContaining("set the value serde in Produced, or default.value.serde")
                .hasMessageNotContaining("log-and-continue");
    }

    @Test
    void an_aggregate_that_does_not_fit_its_store() {
        in.groupByKey().aggregate(() -> 0, (key, value, sum) -> sum + value.length(), Materialized.as("lengths"));
        assertThatItFails()
                .hasMessageContaining("Operator 'KSTREAM-AGGREGATE-0000000001' can't write the value")
                .hasMessageContaining("store 'lengths'")
                .hasMessageContaining("StringSerde was given java.lang.Integer")
                .hasMessageContaining("set the value serde in Materialized, or default.value.serde");
    }

    @Test
    void bytes_of_another_format_than_the_input_topics_serde_reads() {
        builder.stream("longs", Consumed.with(Serdes.String(), Serdes.Long()))
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        assertThatThrownBy(() -> {
                    try (var driver = new TopologyDriver(builder.build(), TEXT_BY_DEFAULT, 1)) {
                        driver.createInputTopic(
                                        "longs",
                                        Serdes.String().serializer(),
                                        Serdes.String().serializer())
                                .pipeInput("k", "text");
                    }
                })
                .hasMessageContaining("can't read the value from topic 'longs': LongSerde was given 4 bytes")
                .hasMessageContaining("topic=longs partition=0 offset=0")
                .hasMessageContaining("set the value serde in Consumed, or default.value.serde");
    }

    @Test
    void an_outage_behind_a_serializer_ends_the_application_whatever_the_policy() {
        Serializer<String> away = (topic, value) -> {
            throw new TimeoutException("the registry is away");
        };
        in.to(
                "out",
                Produced.with(
                        Serdes.String(), Serdes.serdeFrom(away, Serdes.String().deserializer())));
        assertThatItFails().hasMessageContaining("the registry is away").hasMessageNotContaining("log-and-continue");
    }

    @Test
    void an_operator_that_expects_another_type_than_was_read() {
        KStream<String, Long> longs = builder.stream("in");
        longs.filter((key, value) -> value > 5).foreach((key, value) -> {});
        assertThatItFails()
                .hasMessageContaining("Operator 'KSTREAM-FILTER-0000000002' failed")
                .hasMessageContaining("given java.lang.String as key and java.lang.String as value")
                .hasMessageContaining("default.value.serde")
                .hasMessageNotContaining("log-and-continue");
    }
}
