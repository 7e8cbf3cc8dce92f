package dev.millrace.connector.elasticsearch.sink.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.elasticsearch.sink.document.DocumentMaker.NullValues;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class DocumentMakerTest {

    private static DocumentMaker maker(NullValues nullValues, boolean compactsMaps) {
        return new DocumentMaker(new DocumentMaker.Rules(
                new IndexName("${topic}"),
                false,
                Set.of("clicks"),
                false,
                false,
                nullValues,
                compactsMaps,
                false,
                null,
                null));
    }

    private static String json(DocumentMaker maker, Schema schema, Object value) throws DocumentException {
        Document document = maker.make(new SinkRecord("orders", 0, null, "key", schema, value, 3));
        return new String(document.json(), StandardCharsets.UTF_8);
    }

    @Test
    void a_replayed_record_has_its_first_offset_as_version() throws DocumentException {
        var replayed = new SinkRecord(
                "orders",
                3,
                null,
                "key",
                null,
                Map.of("a", 1),
                42,
                null,
                TimestampType.CREATE_TIME,
                null,
                "__millrace-replay-x",
                0,
                0);

        assertThat(maker(NullValues.FAIL, true).make(replayed).version()).isEqualTo(42);
    }

    @Test
    void dates_are_text_that_elasticsearch_recognises_and_decimals_are_numbers() throws DocumentException {
        Schema schema = SchemaBuilder.struct()
                .field("at", Timestamp.SCHEMA)
                .field("day", org.apache.kafka.connect.data.Date.SCHEMA)
                .field("time", Time.SCHEMA)
                .field("price", Decimal.schema(2))
                .field("note", Schema.OPTIONAL_STRING_SCHEMA)
                .field("raw", Schema.BYTES_SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("at", new Date(1_700_000_000_123L))
                .put("day", new Date(86_400_000L))
                .put("time", new Date(3_600_000L))
                .put("price", new BigDecimal("12.50"))
                .put("raw", new byte[] {1, 2});
        assertThat(json(maker(NullValues.FAIL, true), schema, value))
                .isEqualTo(
                        "{\"at\":\"2023-11-14T22:13:20.123Z\",\"day\":\"1970-01-02\",\"time\":\"01:00\",\"price\":12.50,"
                                + "\"note\":null,\"raw\":\"AQI=\"}");
    }

    @Test
    void maps_with_numbers_as_keys_become_objects_or_lists() throws DocumentException {
        Map<String, Object> value = Map.of("m", Map.of(1, List.of(true)));
        assertThat(json(maker(NullValues.FAIL, true), null, value)).isEqualTo("{\"m\":{\"1\":[true]}}");
        assertThat(json(maker(NullValues.FAIL, false), null, value))
                .isEqualTo("{\"m\":[{\"key\":1,\"value\":[true]}]}");
    }

    @Test
    void ignores_the_keys_of_the_named_topics_only() throws DocumentException {
        DocumentMaker maker = maker(NullValues.DELETE, true);
        assertThat(maker.make(new SinkRecord("clicks", 2, null, "user", null, Map.of("n", 1), 7)))
                .extracting(Document::id)
                .isEqualTo("clicks+2+7");
        assertThat(maker.make(new SinkRecord("orders", 2, null, "user", null, Map.of("n", 1), 7)))
                .extracting(Document::id)
                .isEqualTo("user");
        assertThat(maker.make(new SinkRecord("clicks", 2, null, "user", null, null, 8)))
                .isNull();
    }

    @Test
    void says_what_can_not_be_a_document() {
        DocumentMaker maker = maker(NullValues.FAIL, true);
        assertThatThrownBy(() -> json(maker, null, "text")).hasMessageContaining("HoistField");
        assertThatThrownBy(() -> json(maker, null, Map.of("n", Double.NaN))).hasMessageContaining("NaN");
        assertThatThrownBy(() -> maker.make(new SinkRecord("orders", 0, null, "key", null, null, 3)))
                .hasMessageContaining("behavior.on.null.values");
        assertThatThrownBy(() -> maker.make(new SinkRecord("orders", 0, null, List.of(1), null, Map.of(), 3)))
                .hasMessageContaining("ExtractField");
    }
}
