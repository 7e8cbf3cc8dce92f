package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class DataSampleTest {

    private static final Schema DECIMAL = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();
    private static final Schema ROW = SchemaBuilder.struct()
            .field("amount", DECIMAL)
            .field(
                    "at",
                    SchemaBuilder.int64()
                            .name("io.debezium.time.MicroTimestamp")
                            .version(1))
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .build();

    private static SourceRecord row(String topic, String note) {
        Struct amount = new Struct(DECIMAL).put("scale", 2).put("value", new byte[] {120});
        return new SourceRecord(
                Map.of(),
                Map.of(),
                topic,
                ROW,
                new Struct(ROW).put("amount", amount).put("at", 1L).put("note", note));
    }

    @Test
    void shows_the_first_table_with_decoded_values() {
        DataSample sample = DataSample.of(
                List.of(row("source.orders", null), row("source.orders", "a\nb"), row("source.items", "")),
                List.of("source.orders", "source.items"),
                List.of());
        assertThat(String.join("\n", sample.lines(0))).isEqualTo("""
                Table orders

                  COLUMN   TYPE
                  ------   ---------
                  amount   decimal
                  at       timestamp
                  note     string

                  amount   at                           note
                  ------   --------------------------   ----
                    1.20   1970-01-01T00:00:00.000001   NULL
                    1.20   1970-01-01T00:00:00.000001   a\\nb

                Choose another table with --tables: items""");
    }

    @Test
    void shows_the_trailing_zeros_of_a_declared_scale_only() {
        Schema schema = SchemaBuilder.struct()
                .field("declared", Decimal.builder(2).parameter("connect.decimal.precision", "9"))
                .field("undeclared", Decimal.schema(18))
                .build();
        Struct row = new Struct(schema)
                .put("declared", new BigDecimal("120.00"))
                .put("undeclared", new BigDecimal("120").setScale(18));

        DataSample sample = DataSample.of(
                List.of(new SourceRecord(Map.of(), Map.of(), "source", schema, row)), List.of(), List.of());

        assertThat(sample.rows().get(0)).hasToString("{\"declared\":120.00,\"undeclared\":120}");
    }

    @Test
    void continues_with_another_table_where_a_terminal_ends() {
        DataSample sample = DataSample.of(List.of(row("source", "x")), List.of(), List.of());

        assertThat(sample.lines(40)).endsWith("    1.20   1970-01-01T00:00:00.000001", "", "  note", "  ----", "  x");
    }

    @Test
    void says_that_there_are_no_rows() {
        assertThat(DataSample.of(List.of(), List.of(), List.of()).lines(0)).containsExactly("No rows");
    }

    @Test
    void shows_the_description_of_an_empty_table_with_its_nested_fields() {
        Schema item = SchemaBuilder.struct().field("price", Decimal.schema(2)).build();
        Schema rows =
                SchemaBuilder.struct().field("items", SchemaBuilder.array(item)).build();
        var described = new Table("source.orders", null, rows);

        assertThat(String.join(
                        "\n",
                        DataSample.of(List.of(), List.of(), List.of(described)).lines(0)))
                .isEqualTo("""
                Table orders

                  COLUMN          TYPE
                  -------------   -------
                  items           array
                  items[]         struct
                  items[].price   decimal

                No rows""");
    }
}
