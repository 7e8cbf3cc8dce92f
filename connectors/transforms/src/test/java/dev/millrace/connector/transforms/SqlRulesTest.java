package dev.millrace.connector.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlRulesTest {

    private final SourceRecord order = Orders.record(Orders.order().put("note", "12"));
    private final ExpressionFilter<SourceRecord> filter = new ExpressionFilter<>();
    private final ExpressionMapping<SourceRecord> mapping = new ExpressionMapping<>();

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            value.note == 12                ; 'note' is text, but is compared with a number
            value['id'] in ['7', '8']       ; 'id' is a number, but is compared with text
            '1970-01-02' != value.at        ; 'at' is a timestamp, but is compared with text
            value.note * 2 > value.id       ; ('note' has type string, 'id' has type int)
            """)
    void a_field_of_another_type_fails_the_record(String condition, String message) {
        filter.configure(Map.of("condition", condition, "sql.rules", "true"));

        assertThatThrownBy(() -> filter.apply(order)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            value.note = 'a or b'               ; compare with == or !=
            value.id > 1 AND value.id < 5       ; write && for AND
            value.note IS NOT NULL              ; write == null or != null
            value.id IN (1, 2)                  ; write a list in brackets
            value.Order No > 1                  ; value['Order Date']
            value.Größe > 1                     ; value['Order Date']
            price > 1                           ; write value.price for a field
            upper(value.note) == 'A'            ; x.upperAscii()
            value.at > timestamp('2026-03-01')  ; timestamp('2026-03-01T00:00:00Z')
            """)
    void the_syntax_of_sql_gets_a_remedy(String condition, String remedy) {
        assertThatThrownBy(() -> filter.configure(Map.of("condition", condition)))
                .hasMessageContaining(remedy)
                .hasMessageNotContaining("expecting");
    }

    @Test
    void a_field_that_is_named_in_brackets_keeps_its_schema() {
        mapping.configure(Map.of("set", "value.copy = value['id']", "sql.rules", "true"));

        assertThat(mapping.apply(order).valueSchema().field("copy").schema()).isEqualTo(Schema.INT32_SCHEMA);
    }

    @Test
    void a_field_of_the_key_is_not_changed() {
        mapping.configure(Map.of("set", "key = {'note': value.note}; value.note = 'x'", "sql.rules", "true"));

        assertThatThrownBy(() -> mapping.apply(order.newRecord("t", 0, null, null, Orders.ORDER, order.value(), 0L)))
                .hasMessage("value.note: the field is a part of the record's key: give the result another name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.note == 12 || value.note == '12'",
                "topic != 'other' || value.note == 12",
                "value.price == 19.9 && value.note != null",
                "value.at > timestamp('1970-01-01T00:00:00Z')"
            })
    void a_comparison_that_may_hold_is_evaluated(String condition) {
        filter.configure(Map.of("condition", condition, "sql.rules", "true"));

        assertThat(filter.apply(order)).isSameAs(order);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            value.price * value.id                 ; decimal(2) ; 139.30
            value.price * 1.19                     ; decimal(4) ; 23.6810
            value.id > 0 ? 0 : -value.price        ; decimal(2) ; 0.00
            value.id > 0 ? 0 : value.id * 0.5      ; float64    ; 0.0
            value.id > 0 ? 0 : value.price / 2     ; decimal    ; 0
            value.id > 0 ? 1 : 0.5                 ; float64    ; 1.0
            value.price / 4                        ; decimal    ; 4.975
            value.price / 3                        ; decimal    ; 6.63333333333333
            decimal(value.price / 3, 2)            ; decimal(2) ; 6.63
            math.round(value.price)                ; decimal    ; 20
            math.abs(-value.price)                 ; decimal    ; 19.90
            math.least(value.price, 5)             ; decimal    ; 5
            math.floor(2.5)                        ; float64    ; 2.0
            value.id / 2                           ; int64      ; 3
            """)
    void arithmetic_has_a_type_that_holds_the_results_of_all_records(String expression, String type, String result)
            throws ValueException {
        mapping.configure(Map.of("set", "value.result = " + expression, "sql.rules", "true"));

        Struct mapped = (Struct) mapping.apply(order).value();

        Schema schema = mapped.schema().field("result").schema();
        assertThat(schema).isEqualTo(TypeNames.optional(type));
        assertThat(ConnectValues.toJava(schema, mapped.get("result"))).hasToString(result);
    }
}
