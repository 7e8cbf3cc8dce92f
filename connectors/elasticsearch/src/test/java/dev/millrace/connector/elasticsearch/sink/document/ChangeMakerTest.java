package dev.millrace.connector.elasticsearch.sink.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker.NullValues;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class ChangeMakerTest {

    private static ChangeMaker maker(NullValues nullValues) {
        return new ChangeMaker(new ChangeMaker.Rules(
                new IndexName("${topic}", Map.of()),
                false,
                Set.of("clicks"),
                false,
                false,
                false,
                nullValues,
                false,
                null,
                null));
    }

    private static Change change(Object key, Object value) throws BadRowException {
        Schema keySchema = key instanceof Struct struct ? struct.schema() : null;
        return maker(NullValues.FAIL).make(new SinkRecord("orders", 0, keySchema, key, null, value, 3));
    }

    private static String id(Object key) throws BadRowException {
        return change(key, Map.of()).id();
    }

    @Test
    void a_replayed_record_has_its_first_offset_as_version() throws BadRowException {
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

        assertThat(maker(NullValues.FAIL).make(replayed).version()).isEqualTo(42);
    }

    @Test
    void text_and_numbers_are_ids_as_they_are() throws BadRowException {
        assertThat(id("a b")).isEqualTo("a b");
        assertThat(id(7L)).isEqualTo("7");
        assertThat(id(1e10)).isEqualTo("1.0E10");
        assertThat(id(new BigDecimal("12.50"))).isEqualTo("12.50");
    }

    @Test
    void a_key_of_one_field_has_the_id_of_its_value() throws BadRowException {
        Schema schema =
                SchemaBuilder.struct().field("id", Schema.OPTIONAL_INT32_SCHEMA).build();
        assertThat(id(new Struct(schema).put("id", 7))).isEqualTo("7");
        assertThat(id(Map.of("id", 7L))).isEqualTo("7");
        assertThatThrownBy(() -> id(new Struct(schema))).hasMessageContaining("field id is null");
    }

    @Test
    void a_key_of_several_fields_has_one_id_whatever_their_order() throws BadRowException {
        Schema schema = SchemaBuilder.struct()
                .field("b", Schema.STRING_SCHEMA)
                .field("a", Schema.INT32_SCHEMA)
                .build();
        assertThat(id(new Struct(schema).put("b", "x").put("a", 1)))
                .isEqualTo("{\"a\":1,\"b\":\"x\"}")
                .isEqualTo(id(Map.of("a", 1L, "b", "x")));
        assertThat(id(Map.of("a", "1\",\"b\":\"2", "b", "3"))).isNotEqualTo(id(Map.of("a", "1", "b", "2\",\"b\":\"3")));
    }

    @Test
    void keys_that_are_microseconds_apart_have_different_ids() throws BadRowException {
        Schema schema = SchemaBuilder.struct()
                .field("sensor", Schema.INT32_SCHEMA)
                .field("at", ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP).build())
                .build();
        assertThat(id(new Struct(schema).put("sensor", 1).put("at", 100L)))
                .isEqualTo("{\"at\":\"1970-01-01T00:00:00.000100Z\",\"sensor\":1}");
    }

    @Test
    void ignores_the_keys_of_the_named_topics_only() throws BadRowException {
        ChangeMaker maker = maker(NullValues.DELETE);
        assertThat(maker.make(new SinkRecord("clicks", 2, null, "user", null, Map.of("n", 1), 7)))
                .extracting(Change::id)
                .isEqualTo("clicks+2+7");
        assertThat(maker.make(new SinkRecord("orders", 2, null, "user", null, Map.of("n", 1), 7)))
                .extracting(Change::id)
                .isEqualTo("user");
        assertThat(maker.make(new SinkRecord("clicks", 2, null, "user", null, null, 8)))
                .isNull();
    }

    @Test
    void the_record_for_an_empty_table_deletes_nothing() throws BadRowException {
        var empty = new SinkRecord("orders", 2, null, "0", null, null, 7);
        empty.headers().add(new TableDescription(SchemaBuilder.struct().build(), List.of()).header());
        assertThat(maker(NullValues.DELETE).make(empty).action()).isEqualTo(Change.Action.PREPARE);
    }

    @Test
    void says_what_can_not_be_a_document() {
        assertThatThrownBy(() -> change("key", "text")).hasMessageContaining("HoistField");
        assertThatThrownBy(() -> change("key", null)).hasMessageContaining("behavior.on.null.values");
        assertThatThrownBy(() -> id(Map.of())).hasMessageContaining("key.ignore");
        assertThatThrownBy(() -> id("x".repeat(513))).hasMessageContaining("1 to 512");
    }
}
