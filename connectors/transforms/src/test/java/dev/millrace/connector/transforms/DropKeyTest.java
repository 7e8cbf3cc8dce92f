package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class DropKeyTest {

    private static SinkRecord apply(String topic, Schema schema, Object value) {
        try (var transform = new DropKey<SinkRecord>()) {
            transform.configure(Map.of("topics", "sales,alerts", "event.topics", "alerts"));
            return transform.apply(new SinkRecord(topic, 0, Schema.INT64_SCHEMA, 7L, schema, value, 0));
        }
    }

    @Test
    void removes_the_keys_of_its_topics_only() {
        assertThat(apply("sales", null, Map.of("id", 1)))
                .extracting(SinkRecord::keySchema, SinkRecord::key, SinkRecord::value)
                .containsExactly(null, null, Map.of("id", 1));
        assertThat(apply("totals", null, Map.of("id", 1)).key()).isEqualTo(7L);
    }

    @Test
    void an_event_keeps_its_key_in_an_optional_field() {
        Schema alert =
                SchemaBuilder.struct().field("amount", Schema.INT32_SCHEMA).build();

        SinkRecord record = apply("alerts", alert, new Struct(alert).put("amount", 10));

        assertThat(record.key()).isNull();
        assertThat(record.value()).hasToString("Struct{amount=10,record_key=7}");
        assertThat(record.valueSchema().field("record_key").schema().isOptional())
                .isTrue();
        assertThat(apply("alerts", null, Map.of("id", 1)).value()).isEqualTo(Map.of("id", 1, "record_key", 7L));
    }

    @Test
    void the_key_replaces_no_field_of_an_event() {
        assertThat(apply("alerts", null, Map.of("record_key", 1)).value()).isEqualTo(Map.of("record_key", 1));
    }

    @Test
    void leaves_out_a_tombstone_among_events() {
        assertThat(apply("alerts", null, null)).isNull();
        assertThat(apply("totals", null, null)).isNotNull();
    }

    @Test
    void moves_the_key_into_a_value_without_fields() {
        SinkRecord record = apply("sales", Schema.STRING_SCHEMA, "DE");

        assertThat(record.key()).isNull();
        assertThat(((Struct) record.value()).get("record_key")).isEqualTo(7L);
        assertThat(((Struct) record.value()).get("record_value")).isEqualTo("DE");
        assertThat(apply("sales", null, "DE").value()).isEqualTo(Map.of("record_key", 7L, "record_value", "DE"));
    }
}
