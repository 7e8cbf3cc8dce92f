package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import dev.millrace.rows.table.TableDefinition;
import dev.millrace.rows.type.LogicalType;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefinedTableTest {

    private static final Schema ROWS = SchemaBuilder.struct()
            .name("deals")
            .field("id", Schema.INT32_SCHEMA)
            .field(
                    "total",
                    ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL)
                            .optional()
                            .build())
            .build();

    private static final DefinedTable DEALS = new DefinedTable(
            new TableDefinition(
                    "shop.deals",
                    "postgresql",
                    "",
                    "sales",
                    "deals",
                    "",
                    List.of(new Constraint(
                            Constraint.Kind.FOREIGN_KEY,
                            "\"a\"",
                            List.of("id"),
                            "",
                            new Constraint.Parent("", "leads", List.of("id"))))),
            Map.of(
                    "id",
                    column("id").with(new Sequence(Sequence.Kind.OWNED, "", "s", "", 7)),
                    "total",
                    column("total")));

    private static ColumnDefinition column(String name) {
        return new ColumnDefinition(name, "numeric", 0, "", true, "'0'", "", null, List.of());
    }

    @Test
    void definitions_travel_in_a_schema_and_in_the_header_of_an_empty_table() throws ValueException {
        Schema rows = DEALS.addTo(ROWS);
        SourceRecord empty = new SourceRecord(Map.of(), Map.of(), "shop.deals", null, null);
        empty.headers().add(new TableDescription(rows, List.of("id")).header());

        assertThat(DefinedTable.in(rows)).isEqualTo(DEALS);
        assertThat(DefinedTable.in(TableDescription.of(empty).columns())).isEqualTo(DEALS);
        assertThat(DefinedTable.in(ROWS)).isNull();
    }

    @Test
    void a_key_has_the_schema_that_it_had_without_definitions() {
        assertThat(DefinedTable.withoutDefinition(DEALS.addTo(ROWS).field("id").schema()))
                .isEqualTo(Schema.INT32_SCHEMA);
    }

    @Test
    void a_field_that_was_renamed_has_no_definition() throws ValueException {
        Schema rows = DEALS.addTo(ROWS);
        Schema renamed = SchemaBuilder.struct()
                .parameters(rows.parameters())
                .field("number", rows.field("id").schema())
                .build();

        assertThat(DefinedTable.in(renamed).columns()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{\"name\":1}",
                "{\"constraints\":[{}]}",
                "{\"constraints\":[null]}",
                "{\"constraints\":[{\"kind\":\"X\"}]}"
            })
    void refuses_a_damaged_definition(String text) {
        Schema rows = SchemaBuilder.struct().parameter("millrace.table", text).build();

        assertThatThrownBy(() -> DefinedTable.in(rows)).hasMessageContaining("damaged definition");
    }

    @Test
    void ignores_what_a_later_version_adds() throws ValueException {
        Schema rows = SchemaBuilder.struct()
                .parameter("millrace.table", "{\"name\":\"deals\",\"rows\":5}")
                .build();

        assertThat(DefinedTable.in(rows).table().name()).isEqualTo("deals");
    }

    @ParameterizedTest
    @EnumSource(LogicalType.class)
    void an_empty_table_may_have_a_key_of_any_type(LogicalType type) {
        Schema key = ConnectTypes.builder(type).build();
        Schema columns = SchemaBuilder.struct().field("id", key).build();

        SourceRecord record = new TableDescription(columns, List.of("id")).toRecord(Map.of(), Map.of(), "t", key);

        ConnectSchema.validateValue(key, record.key());
        assertThat(TableDescription.isAllOf(record)).isTrue();
    }
}
