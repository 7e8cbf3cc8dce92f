package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionMappingTest {

    private static SourceRecord map(Object value, String set, String... remove) {
        var mapping = new ExpressionMapping<SourceRecord>();
        mapping.configure(Map.of("set", set, "remove", List.of(remove)));
        SourceRecord mapped = mapping.apply(Orders.record(value));
        if (mapped.valueSchema() != null) {
            ConnectSchema.validateValue(mapped.valueSchema(), mapped.value());
        }
        return mapped;
    }

    private static Struct order(String set, String... remove) {
        return (Struct) map(Orders.order(), set, remove).value();
    }

    @Test
    void tells_whether_records_stay_in_their_topics() {
        var mapping = new ExpressionMapping<SourceRecord>();

        mapping.configure(Map.of("set", "value.topic = topic"));
        assertThat(mapping.keepsTopics()).isTrue();

        mapping.configure(Map.of("set", "value.a = 1; topic = 'other'"));
        assertThat(mapping.keepsTopics()).isFalse();
    }

    @Test
    void keeps_all_types_through_an_expression() {
        assertThat(order("value = true ? value : value")).isEqualTo(Orders.order());
        assertThat(order("value.id = value.id + 0; value.items = value.items.filter(item, true)"))
                .isEqualTo(Orders.order());
    }

    @Test
    void keeps_all_types_without_a_schema() {
        Struct order = Orders.order();
        Map<String, Object> value = Map.of("price", order.get("price"), "at", order.get("at"), "raw", order.get("raw"));

        assertThat(map(value, "value = [value][0]").value())
                .usingRecursiveComparison()
                .isEqualTo(value);
    }

    @Test
    void computes_exactly_and_in_order() {
        Struct order = order("""
                // The customer's total; value.x = 1
                value.sums.net = value.price
                    * 3;
                value.sums.gross: decimal(2) = value.sums.net * 1.19 // rounded
                value.day: date = value.at; value.text = 'a; value.b = http://c'
                value.skus = value.items.map(item, item.sku)
                """);

        assertThat(order.getStruct("sums")).hasToString("Struct{net=59.70,gross=71.04}");
        assertThat(order.get("day")).isEqualTo(Date.toLogical(Date.SCHEMA, 1));
        assertThat(order.get("text")).isEqualTo("a; value.b = http://c");
        assertThat(order.get("skus")).isEqualTo(List.of("a", "b"));
    }

    @Test
    void copies_a_field_of_a_null_struct_with_its_type() {
        assertThat(order("value.gifts = value.gift.count")
                        .schema()
                        .field("gifts")
                        .schema())
                .isEqualTo(Schema.OPTIONAL_INT32_SCHEMA);
    }

    @Test
    void sets_the_other_parts_of_a_record() {
        assertThat(map(
                        Orders.order(),
                        "key = value.id; topic = topic + '-eu'; partition = value.id % 4; timestamp = value.at; headers.n = 'x'",
                        "headers.`trace-id`"))
                .isEqualTo(new SourceRecord(
                        Map.of(),
                        Map.of(),
                        "orders-eu",
                        3,
                        Schema.INT32_SCHEMA,
                        7,
                        Orders.ORDER,
                        Orders.order(),
                        86_400_123L,
                        new ConnectHeaders().add("n", "x", Schema.OPTIONAL_STRING_SCHEMA)));
    }

    @Test
    void renames_and_removes_nested_fields() {
        assertThat(map(Map.of("a", Map.of("b", 1, "c", 2)), "value.x.y = value.a.b", "value.a.b", "value.no.such")
                        .value())
                .isEqualTo(Map.of("a", Map.of("c", 2), "x", Map.of("y", 1)));
        assertThat(order("", "value.items.sku").get("items")).hasToString("[Struct{count=1}, Struct{count=3}]");
    }

    @Test
    void routes_a_tombstone_and_gives_it_no_value() {
        assertThat(map(null, "value.a = 1; key = value.id; topic = 'other'"))
                .extracting(SourceRecord::topic, SourceRecord::key, SourceRecord::value)
                .containsExactly("other", "k", null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "value.id = value.id * 1000000000 | does not fit int32",
                "value.x = null | declare one",
                "value.x: int32 = topic | string instead of int",
                "value.id.x = 1 | has no fields",
                "topic = null | is null",
                "value.x = [1, topic] | different types"
            })
    void fails_a_record_instead_of_changing_its_result(String set, String message) {
        assertThatThrownBy(() -> order(set)).isInstanceOf(DataException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "total = 1 | not a path",
                "value.a == 1 | not an assignment",
                "value.a: money = 1 | unknown type",
                "value.a = price | undeclared reference"
            })
    void refuses_at_validation(String set, String message) {
        assertThatThrownBy(() -> new ExpressionMapping<SourceRecord>().config().parse(Map.of("set", set)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    private static SourceRecord select(String expression, boolean schemasOnly) {
        var mapping = new ExpressionMapping<SourceRecord>();
        mapping.configure(Map.of("set", "value.x = " + expression, "sql.rules", "true"));
        SourceRecord order = Orders.record(Orders.order());
        return schemasOnly ? mapping.describe(order) : mapping.apply(order);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.at",
                "value.items",
                "value.price * 3",
                "100 / value.id",
                "value.id > 2",
                "string(value.items[0].sku)",
                "value.at + duration('1h')"
            })
    void tells_the_schema_of_a_result_without_the_values(String expression) {
        assertThat(select(expression, true).valueSchema())
                .isEqualTo(select(expression, false).valueSchema());
    }

    @Test
    void tells_no_schema_that_only_a_value_shows() {
        assertThat(select("value.items[0].sku", true)).isNull();
    }
}
