package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.NAME;
import static dev.millrace.schemas.converter.TestTopic.SUBJECT;
import static dev.millrace.schemas.converter.TestTopic.row;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.junit.jupiter.api.Test;

class AvroConverterTest {

    private final TestTopic topic = new TestTopic();

    @Test
    void a_record_is_a_zero_the_id_and_avros_encoding() {
        assertThat(topic.write(row("id", INT32_SCHEMA, 1, "note", STRING_SCHEMA, "hi")))
                .containsExactly(0, 0, 0, 0, 1, 2, 4, 'h', 'i');
    }

    @Test
    void bytes_alone_have_no_length() {
        assertThat(topic.write(Schema.BYTES_SCHEMA, new byte[] {7, 8})).containsExactly(0, 0, 0, 0, 1, 7, 8);
    }

    @Test
    void a_tombstone_needs_no_registry() {
        assertThat(topic.write(STRING_SCHEMA, null)).isNull();
        assertThat(topic.read(null)).isEqualTo(SchemaAndValue.NULL);
        assertThat(topic.registry.calls).isZero();
    }

    @Test
    void equal_schemas_ask_the_registry_once_each_way_and_sinks_get_one_schema_object() {
        Schema first = topic.read(topic.write(row("id", INT32_SCHEMA, 1))).schema();
        Schema second = topic.read(topic.write(row("id", INT32_SCHEMA, 2))).schema();

        assertThat(second).isSameAs(first);
        assertThat(topic.registry.calls).isEqualTo(2);
    }

    @Test
    void a_null_becomes_its_default_only_on_request() {
        Struct row = row("n", SchemaBuilder.int32().optional().defaultValue(7), null);
        TestTopic replacing = new TestTopic("ignore.default.for.nullables", "false");

        assertThat(((Struct) topic.read(topic.write(row)).value()).getWithoutDefault("n"))
                .isNull();
        assertThat(((Struct) replacing.read(replacing.write(row)).value()).getWithoutDefault("n"))
                .isEqualTo(7);
    }

    @Test
    void a_decimal_of_another_scale_is_exact_or_refused() {
        Schema cents = Decimal.schema(2);

        assertThat(topic.read(topic.write(cents, new BigDecimal("1.5000"))).value())
                .isEqualTo(new BigDecimal("1.50"));
        assertRefused(
                row("price", cents, new BigDecimal("1.005")),
                "field price has more than 2 digits after the decimal point");
    }

    @Test
    void values_that_avro_would_change_are_refused_and_register_nothing() {
        assertRefused(row("note", STRING_SCHEMA, "a\uD83Db"), "field note has half of a surrogate pair");
        assertRefused(row("a\uD83D", STRING_SCHEMA, ""), "has half of a surrogate pair");
        assertRefused(
                row("day", org.apache.kafka.connect.data.Date.SCHEMA, new Date(1)), "field day has a time of day");
        assertRefused(new Struct(row("id", INT32_SCHEMA, 1).schema()), "field id is null");
        assertThat(topic.registry.memory.version(SUBJECT, 1)).isNull();
    }

    @Test
    void a_struct_with_other_fields_than_the_records_schema_is_refused() {
        Schema other = row("b", INT32_SCHEMA, 1).schema();

        assertThatThrownBy(() -> topic.write(other, row("a", INT32_SCHEMA, 1)))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("other fields than its schema");
    }

    @Test
    void a_value_without_a_schema_has_confluents_record() {
        Object value = Map.of("list", Arrays.asList(1, 2L, null, 1.5f, -0.0, true), 7, Map.of("text", "Größe"));

        byte[] record = topic.write(null, value);

        assertThat(topic.read(record)).isEqualTo(new SchemaAndValue(null, value));
        assertThat(topic.schemaOf(record).getFullName()).isEqualTo("io.confluent.connect.avro.Anything");
        assertThat(topic.schemaOf(record).getFields())
                .extracting(field -> field.name())
                .containsExactly("boolean", "bytes", "double", "float", "int", "long", "string", "array", "map");
        assertThat(topic.readByAvro(record).toString()).contains("Größe");
    }

    @Test
    void decimals_and_times_without_a_schema_get_a_version_of_their_own() {
        byte[] before = topic.write(null, "text");
        Object value = List.of(new BigDecimal("12345678901234567890.10"), new Date(5));

        assertThat(topic.read(topic.write(null, value))).isEqualTo(new SchemaAndValue(null, value));
        assertThat(topic.write(null, "text")).isEqualTo(before);
    }

    @Test
    void a_list_that_holds_itself_is_refused() {
        List<Object> list = new ArrayList<>();
        list.add(list);

        assertThatThrownBy(() -> topic.write(null, list))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("nested more than 200 levels");
    }

    @Test
    void a_registry_that_is_away_is_retriable_both_ways() {
        byte[] record = topic.converter().fromConnectData(NAME, STRING_SCHEMA, "a");
        topic.registry.isAway = true;

        assertThatThrownBy(() -> topic.write(STRING_SCHEMA, "a"))
                .isInstanceOf(RetriableException.class)
                .hasCauseInstanceOf(NetworkException.class);
        assertThatThrownBy(() -> topic.read(record)).isInstanceOf(RetriableException.class);

        topic.registry.isAway = false;
        assertThat(topic.write(STRING_SCHEMA, "a")).isEqualTo(record);
        assertThat(topic.read(record).value()).isEqualTo("a");
    }

    @Test
    void a_setting_of_confluent_that_would_change_the_result_is_refused() {
        assertThatThrownBy(() -> topic.converter("generalized.sum.type.support", "true"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("generalized.sum.type.support is not supported: remove the setting");
    }

    @Test
    void a_field_that_is_added_to_a_builder_between_two_records_is_written() {
        SchemaBuilder growing = SchemaBuilder.struct().field("id", INT32_SCHEMA);
        topic.write(new Struct(growing).put("id", 1));
        growing.field("note", SchemaBuilder.string().optional());

        byte[] record = topic.write(new Struct(growing).put("id", 2).put("note", "hi"));

        assertThat(topic.read(record).value()).hasToString("Struct{id=2,note=hi}");
    }

    @Test
    void a_builder_that_holds_itself_is_refused() {
        SchemaBuilder node = SchemaBuilder.struct().optional();
        node.field("next", node);

        assertRefused(new Struct(node), "nested more than 200 levels");
    }

    private void assertRefused(Struct row, String reason) {
        assertThatThrownBy(() -> topic.write(row))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith("Topic orders: the value can't be written as Avro: ")
                .hasMessageContaining(reason);
    }
}
