package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class DropKeyTest {

    private static SinkRecord apply(String topic, Schema schema, Object value) {
        try (var transform = new DropKey<SinkRecord>()) {
            transform.configure(Map.of("topics", "sales,alerts"));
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
    void moves_the_key_into_a_value_without_fields() {
        SinkRecord record = apply("sales", Schema.STRING_SCHEMA, "DE");

        assertThat(record.key()).isNull();
        assertThat(((Struct) record.value()).get("record_key")).isEqualTo(7L);
        assertThat(((Struct) record.value()).get("record_value")).isEqualTo("DE");
        assertThat(apply("sales", null, "DE").value()).isEqualTo(Map.of("record_key", 7L, "record_value", "DE"));
    }
}
