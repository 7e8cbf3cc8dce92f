package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NullOperandsTest {

    private static final Schema ROW = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("count", Schema.OPTIONAL_INT64_SCHEMA)
            .field("price", Decimal.builder(2).optional().build())
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .field("paid", Schema.OPTIONAL_BOOLEAN_SCHEMA)
            .field("gift", Orders.ITEM)
            .build();

    private final SourceRecord nulls = Orders.record(new Struct(ROW).put("id", 7L));
    private final ExpressionFilter<SourceRecord> filter = new ExpressionFilter<>();
    private final ExpressionMapping<SourceRecord> mapping = new ExpressionMapping<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.count > 0",
                "!(value.count > 0)",
                "value.paid",
                "value.note.startsWith('1')",
                "value.gift.count < 5",
                "timestamp(value.note) < timestamp"
            })
    void a_condition_that_computes_with_null_is_false(String condition) {
        filter.configure(Map.of("condition", condition, "sql.rules", "true"));
        assertThat(filter.apply(nulls)).isNull();

        filter.configure(Map.of("condition", condition));
        assertThatThrownBy(() -> filter.apply(nulls)).isInstanceOf(DataException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"value.cuont > 0", "value.id / 0 > 0", "value.id > 'a'"})
    void other_failures_stay(String condition) {
        filter.configure(Map.of("condition", condition, "sql.rules", "true"));

        assertThatThrownBy(() -> filter.apply(nulls)).isInstanceOf(DataException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "value.id / value.count, INT64",
        "value.count * 0.5, FLOAT64",
        "value.price * value.id, BYTES",
        "value.note + value.note, STRING",
        "value.id > 7 ? string(value.id) : null, STRING",
        "value.id == 7 ? null : value.paid, BOOLEAN",
        "timestamp(value.note), INT64"
    })
    void a_result_is_null_with_the_type_that_values_would_give(String expression, Schema.Type type) {
        mapping.configure(Map.of("set", "value.result = " + expression, "sql.rules", "true"));

        SourceRecord mapped = mapping.apply(nulls);

        assertThat(((Struct) mapped.value()).get("result")).isNull();
        assertThat(mapped.valueSchema().field("result").schema().type()).isEqualTo(type);
    }

    @Test
    void a_null_without_a_type_is_left_out_until_a_result_shows_one() {
        mapping.configure(Map.of("set", "value.result = value.id > 7 ? value.id : dyn(null)", "sql.rules", "true"));

        assertThat(mapping.apply(nulls).valueSchema().field("result")).isNull();
        Schema known =
                mapping.apply(Orders.record(new Struct(ROW).put("id", 8L))).valueSchema();
        assertThat(mapping.apply(nulls).valueSchema()).isEqualTo(known);
    }
}
