package dev.millrace.pipeline.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.contract.SqlExpression;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordExpressionTest {

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", Schema.INT32_SCHEMA)
            .field("Name", Schema.STRING_SCHEMA)
            .field("amount", TypeNames.optional("decimal(2)"))
            .field("Order Date", TypeNames.optional("date"))
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .field(
                    "box",
                    SchemaBuilder.struct()
                            .field(
                                    "sizes",
                                    SchemaBuilder.array(Schema.INT16_SCHEMA).build())
                            .build())
            .build();

    private static SqlExpression parse(String sql) {
        return new RecordExpression.Service().parse(sql, false);
    }

    private static Object order() throws ValueException {
        return ConnectValues.toConnect(
                ORDER,
                Map.of(
                        "id",
                        7,
                        "Name",
                        "Ada",
                        "amount",
                        "2.50",
                        "Order Date",
                        "2026-03-01",
                        "box",
                        Map.of("sizes", List.of(3, 4))));
    }

    private static Struct row(Schema type, Object n) {
        return new Struct(SchemaBuilder.struct().field("n", type).build()).put("n", n);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
            name ILIKE 'a%' AND amount BETWEEN 1 AND 5 ; true
            note IS NULL AND id IN (1, 7)              ; true
            note <> 'x'                                ; null
            upper(name) || ' ' || id                   ; ADA 7
            CASE WHEN id = 7 THEN amount * 2 END       ; 5.00
            (amount / 3)::numeric(5, 1)                ; 0.8
            "Order Date" - DATE '2026-02-01'           ; 28
            "Order Date" + interval '36 hours'         ; 2026-03-02T12:00
            "Order Date" /* sql */                     ; 2026-03-01
            'infinity'::date                           ; infinity
            box.sizes[2] + 1                           ; 5
            coalesce(box, box)                         ; {sizes=[3, 4]}
            jsonb_build_object('a', id) ->> 'a'        ; 7
            """)
    void computes_as_a_query_does(String sql, String expected) throws ValueException {
        SchemaAndValue result = parse(sql).evaluate(order());

        assertThat(String.valueOf(ConnectValues.toJava(result.schema(), result.value())))
                .isEqualTo(expected);
        assertThat(result.schema()).isEqualTo(parse(sql).schemaFor(ORDER, Set.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '^', textBlock = """
            id >                 ; the query ends too early
            amont > 1            ; did you mean 'amount'?
            name > 1             ; text
            sum(id)              ; takes one row
            id IN (SELECT 1)     ; takes one row
            id > 1 LIMIT 1       ; takes one row
            "Order Date" < now() ; changes while
            1 / (id - 7)         ; zero
            """)
    void names_a_mistake_in_one_line(String sql, String cause) {
        assertThatThrownBy(() -> parse(sql).evaluate(order()))
                .isInstanceOfAny(IllegalArgumentException.class, DataException.class)
                .message()
                .hasLineCount(1)
                .containsSubsequence("'" + sql + "': ", cause);
    }

    @Test
    void follows_a_column_from_no_values_to_wider_types() {
        SqlExpression twice = parse("n * 2");

        assertThat(twice.evaluate(row(Schema.OPTIONAL_STRING_SCHEMA, null)).value())
                .isNull();
        assertThat(twice.evaluate(row(Schema.INT32_SCHEMA, 2)).value()).isEqualTo(4);
        assertThat(twice.evaluate(row(Schema.FLOAT64_SCHEMA, 0.25)).value()).isEqualTo(0.5);
        assertThatThrownBy(() -> twice.evaluate(row(Schema.OPTIONAL_STRING_SCHEMA, "a")))
                .isInstanceOf(DataException.class);
    }

    @Test
    void takes_a_missing_field_without_a_schema_for_null() {
        SqlExpression sum = parse("coalesce(n, 0) + (box ->> 'size')::int");

        assertThat(sum.evaluate(Map.of("N", 2, "box", Map.of("size", 3)))).isEqualTo(new SchemaAndValue(null, 5L));
        assertThat(sum.evaluate(Map.of("box", Map.of("size", 3))).value()).isEqualTo(3L);
    }
}
