package dev.millrace.pipeline.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.NearestType;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.TableDefinition;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTypesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql | character(4)         |                          | PADDED
            postgresql | character(4)[]       |                          | PADDED
            postgresql | code                 | AS character(4) NOT NULL | PADDED
            postgresql | code                 | AS text                  |
            postgresql | character varying(4) |                          |
            sqlite     | character(4)         |                          |
            """)
    void only_the_char_of_postgresql_is_padded(String engine, String type, String domain, Column.Mark mark) {
        assertThat(column(engine, type, domain).mark()).isEqualTo(mark);
    }

    @Test
    void a_result_tells_sinks_the_length_of_a_char_but_not_in_its_key() {
        var result = new Table("v", "v", List.of(column("postgresql", "character(4)", null)), List.of("c"), true);

        assertThat(SqlTypes.rows(result).fields().getFirst().schema().parameters())
                .containsEntry(LogicalType.CHAR_LENGTH, "4");
        assertThat(SqlTypes.keys(result).fields().getFirst().schema().parameters())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            character varying(4) |                         | text
            uuid                 |                         | uuid
            interval day to hour |                         | interval
            money                |                         | money
            extensions.citext    |                         | citext
            email                | AS citext NOT NULL      | citext
            level                | AS ENUM ('low', 'high') | enum
            pair                 | AS (a text, b text)     | record
            """)
    void text_of_postgresql_has_the_type_of_its_column(String type, String own, String expected) {
        assertThat(ExpressionText.of(column("postgresql", type, own).type())).isEqualTo(expected);
    }

    @Test
    void a_column_of_a_query_has_the_type_that_its_description_names() {
        Schema rows = SchemaBuilder.struct()
                .field("level", Schema.STRING_SCHEMA)
                .field("details", TypeNames.builder("json").build())
                .field("code", Schema.STRING_SCHEMA)
                .build();

        assertThat(SqlTypes.columns(DefinedTable.withTypeNames(
                        rows, Map.of("level", "ENUM", "details", "jsonb", "code", "bpchar"))))
                .containsExactly(
                        new Column("level", SqlType.textOf(SqlType.ENUM)),
                        new Column("details", SqlType.JSONB),
                        new Column("code", SqlType.of(ValueType.STRING), Column.Mark.PADDED));
    }

    private static Column column(String engine, String type, String ownSql) {
        List<ColumnDefinition.UserType> own = ownSql == null
                ? List.of()
                : List.of(new ColumnDefinition.UserType(!ownSql.matches("AS (ENUM )?\\(.*"), "", type, ownSql));
        Schema rows = new DefinedTable(
                        new TableDefinition("t", engine, "", "", "t", "", List.of()),
                        Map.of("c", new ColumnDefinition("c", type, 4, "", false, "", "", null, own)))
                .addTo(SchemaBuilder.struct()
                        .field("c", Schema.OPTIONAL_STRING_SCHEMA)
                        .build());
        return SqlTypes.columns(rows).get(0);
    }

    @Test
    void a_result_asks_for_the_nearest_type_in_its_rows_and_leaves_its_key_as_it_is() {
        var result = new Table(
                "t", "t", List.of(new Column("d", SqlType.of(ValueType.DURATION))), List.of("d"), true, false);

        assertThat(NearestType.isWanted(SqlTypes.rows(result).field("d").schema()))
                .isTrue();
        assertThat(SqlTypes.keys(result).field("d").schema().parameters()).isNull();
    }
}
