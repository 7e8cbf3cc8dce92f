package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import java.math.BigDecimal;
import java.util.Date;
import java.util.List;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqliteSinkTest extends SinkSuite {

    SqliteSinkTest() {
        super(TestDatabase.SQLITE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            INTEGER       | 7                         | integer 7
            BOOLEAN       | true                      | integer 1
            DECIMAL(10,2) | 2.50                      | real 2.5
            REAL          | 1.5                       | real 1.5
            TEXT          | 007                       | text 007
            BLOB          | YWJj                      | blob abc
            JSON          | {"a":1}                   | text {"a":1}
            DATE          | 2024-02-29                | text 2024-02-29
            DATETIME      | 2024-02-29T10:30:00+02:00 | text 2024-02-29 08:30:00
            """)
    void stores_values_in_the_form_that_its_functions_read(String type, String text, String stored) {
        sink.database.execute("CREATE TABLE orders (v " + type + ")");
        sink.start(tolerant).put(List.of(record(0, "v", STRING_SCHEMA, text)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT typeof(v), v FROM orders")).containsExactly(stored);
    }

    @Test
    void warns_when_a_column_of_text_gets_a_string_of_json() {
        Schema json =
                SchemaBuilder.string().name("io.debezium.data.Json").version(1).build();
        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            sink.start(tolerant).put(List.of(record(0, "v", STRING_SCHEMA, "\"a"), record(1, "v", json, "\"a\"")));

            assertThat(warnings.lines()).singleElement().asString().contains("'v'", "in quotes");
        }
    }

    @Test
    void warns_when_it_decodes_a_field_of_text_for_a_column_of_bytes() {
        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            sink.start(tolerant)
                    .put(List.of(
                            record(0, "v", Schema.BYTES_SCHEMA, new byte[] {1}),
                            record(1, "v", STRING_SCHEMA, "abcd")));

            assertThat(warnings.lines()).singleElement().asString().contains("'v'", "decoded as Base64");
        }
    }

    @Test
    void gives_each_type_its_own() {
        sink.start(tolerant, "db.timezone", "Europe/Berlin")
                .put(List.of(record(
                        0,
                        "flag",
                        Schema.BOOLEAN_SCHEMA,
                        true,
                        "price",
                        Decimal.schema(2),
                        new BigDecimal("1.50"),
                        "tags",
                        SchemaBuilder.array(STRING_SCHEMA).build(),
                        List.of("a"),
                        "placed",
                        Timestamp.SCHEMA,
                        new Date(1),
                        "opens",
                        Time.SCHEMA,
                        new Date(3_600_000))));
        assertThat(sink.texts("SELECT flag, price, tags, placed, opens, strftime('%Y', placed) FROM orders"))
                .containsExactly("1 1.5 [\"a\"] 1970-01-01 01:00:00.001 01:00 1970");
    }

    @Test
    void refuses_a_decimal_with_more_digits_than_it_keeps() {
        sink.start(tolerant)
                .put(List.of(record(0, "price", Decimal.schema(2), new BigDecimal("12345678901234567890.25"))));
        assertThat(tolerant.reasons)
                .singleElement()
                .asString()
                .contains("has more digits than SQLite keeps of a number");
    }

    @Test
    void doubts_a_table_whose_trigger_leaves_a_row_out() {
        assertThat(
                        warningsAfterPause(
                                "CREATE TRIGGER frozen BEFORE INSERT ON orders WHEN new.id = 3 BEGIN SELECT raise(IGNORE); END"))
                .singleElement()
                .asString()
                .contains("has a trigger or rule that leaves rows out");
    }
}
