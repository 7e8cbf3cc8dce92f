package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class SinkOperatorTest {

    private static final Serde<String> TEXT = Serdes.String();

    private static final class Untagging extends StringSerializer {
        @Override
        public byte[] serialize(String topic, Headers headers, String data) {
            headers.remove("schema");
            return serialize(topic, data);
        }
    }

    @Test
    void a_serializer_changes_the_headers_of_its_own_record_only() {
        var builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in", Consumed.with(TEXT, TEXT));
        in.to("rewritten", Produced.with(TEXT, Serdes.serdeFrom(new Untagging(), TEXT.deserializer())));
        in.to("copied", Produced.with(TEXT, TEXT));
        Headers headers = new RecordHeaders().add("schema", new byte[1]).add("trace", new byte[1]);

        try (var driver = new TopologyDriver(builder.build(), Map.of(), 1)) {
            driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer())
                    .pipeInput(new TestRecord<>("k", "v", headers, 0));

            assertThat(headersOf(driver, "rewritten")).extracting(Header::key).containsExactly("trace");
            assertThat(headersOf(driver, "copied")).extracting(Header::key).containsExactly("schema", "trace");
        }
    }

    @Test
    void the_schema_of_plain_JSON_does_not_enter_a_repartition_topic() {
        var builder = new StreamsBuilder();
        builder.stream("in", String.class).repartition().to("out", Produced.with(TEXT, TEXT));

        try (var driver = new TopologyDriver(builder.build(), Map.of("format", "json"), 1)) {
            driver.createInputTopic("in", String.class).pipeInput("k", "v");

            assertThat(headersOf(driver, "in")).hasSize(2);
            assertThat(headersOf(driver, "out")).isEmpty();
        }
    }

    record Amount(long cents) {}

    @Test
    void a_copy_has_the_bytes_and_headers_that_were_read() {
        var builder = new StreamsBuilder();
        builder.stream("in", Amount.class)
                .filter((key, amount) -> amount.cents() > 1)
                .copyTo("out");
        String large = "{ \"cents\": 2, \"more\": [1.50] }";
        Headers headers = new RecordHeaders().add("trace", new byte[1]);

        try (var driver = new TopologyDriver(builder.build(), Map.of(), 1)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
            in.pipeInput("j", "{\"cents\":1}");
            in.pipeInput(new TestRecord<>("\"k\"", large, headers, 7));

            assertThat(driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                            .readRecordsToList())
                    .containsExactly(new TestRecord<>("\"k\"", large, headers, 7));
        }
    }

    @Test
    void a_copy_is_refused_after_a_change_or_a_repartition_topic() {
        KStream<String, Amount> in = new StreamsBuilder().stream("in", Amount.class);

        assertThatThrownBy(() -> in.mapValues(Amount::cents).copyTo("out")).hasMessageContaining("write them with to");
        assertThatThrownBy(() -> in.repartition().copyTo("out")).hasMessageContaining("write them with to");
    }

    @Test
    void json_with_text_keys_has_no_quotes_around_a_key() {
        var builder = new StreamsBuilder();
        builder.stream("in", Amount.class).to("out");

        try (var driver = new TopologyDriver(builder.build(), Map.of("format", "json-text-keys"), 1)) {
            driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer()).pipeInput("größe#1", "{\"cents\":1}");

            var written = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readRecord();
            assertThat(written.key()).isEqualTo("größe#1");
            assertThat(written.value()).isEqualTo("{\"cents\":1}");
        }
    }

    private static Headers headersOf(TopologyDriver driver, String topic) {
        return driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer())
                .readRecord()
                .headers();
    }
}
