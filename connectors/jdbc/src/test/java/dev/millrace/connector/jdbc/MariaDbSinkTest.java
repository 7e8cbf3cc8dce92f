package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.math.BigDecimal;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class MariaDbSinkTest extends SinkSuite {

    MariaDbSinkTest() {
        super(TestDatabase.MARIADB);
    }

    private String stored(String type, Schema schema, Object value, String... settings) {
        sink.database.execute("CREATE TABLE orders (v " + type + ")");
        sink.start(tolerant, settings).put(List.of(record(0, "v", schema, value)));
        return tolerant.reasons.isEmpty()
                ? sink.texts("SELECT CAST(v AS CHAR) FROM orders").get(0)
                : tolerant.reasons.get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            TINYINT(1)            | true                             | 1
            BIGINT UNSIGNED       | 18446744073709551615             | 18446744073709551615
            INT UNSIGNED          | 4294967295                       | 4294967295
            DECIMAL(10,2)         | 2.5                              | 2.50
            DATETIME(6)           | 2024-02-29T10:30:00.123456Z      | 2024-02-29 10:30:00.123456
            DATETIME              | 2024-02-29 10:30                 | 2024-02-29 10:30:00
            DATE                  | 2024-02-29                       | 2024-02-29
            TIME                  | 10:30:00                         | 10:30:00
            YEAR                  | 2024                             | 2024
            JSON                  | {"a": 1}                         | {"a": 1}
            ENUM('a','b')         | b                                | b
            SET('a','b')          | a,b                              | a,b
            UUID                  | 3fa85f64-5717-4562-b3fc-2c963f66afa6 | 3fa85f64-5717-4562-b3fc-2c963f66afa6
            INET6                 | ::ffff:192.0.2.7                 | ::ffff:192.0.2.7
            VARCHAR(9)            | 😀                               | 😀
            BLOB                  | YWJj                             | abc
            """)
    void takes_text_that_stands_for_a_value_of_the_type(String type, String text, String stored) {
        boolean isMariaDb = sink.texts("SELECT VERSION()").get(0).contains("MariaDB");
        assumeTrue(isMariaDb || !List.of("UUID", "INET6").contains(type), "MySQL has no such type");
        String column = type.startsWith("VARCHAR") ? type + " CHARACTER SET utf8mb4" : type;
        assertThat(stored(column, STRING_SCHEMA, text)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VARCHAR(3)    | 1234  | is longer than the 3 characters
            TINYINT       | 1234  | Out of range value for column 'v'
            ENUM('a')     | 1234  | is none of the column's values
            DATE          | 12-34 | Incorrect date value for column
            """)
    void names_the_column_but_no_value(String type, String text, String reason) {
        assertThat(stored(type, STRING_SCHEMA, text))
                .startsWith("topic orders partition 0 offset 0: ")
                .contains(reason, ".orders")
                .containsPattern("['`]v['`]")
                .doesNotContain(" " + text, "'" + text);
    }

    @Test
    void stores_the_same_instant_whatever_the_zones_of_machine_and_session_are() {
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            long secondHalfPastTwo = 1_729_992_600_000L; // 2024-10-27T01:30Z, 02:30 in Berlin for the second time.
            stored("TIMESTAMP NULL", Timestamp.SCHEMA, new Date(secondHalfPastTwo), "db.timezone", "Europe/Berlin");
            assertThat(sink.texts("SELECT UNIX_TIMESTAMP(v) FROM orders"))
                    .containsExactly(String.valueOf(secondHalfPastTwo / 1000));
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void gives_each_type_its_own() {
        sink.start(tolerant)
                .put(List.of(record(
                        0,
                        "flag",
                        Schema.BOOLEAN_SCHEMA,
                        true,
                        "data",
                        Schema.BYTES_SCHEMA,
                        new byte[] {1, 2},
                        "price",
                        Decimal.schema(2),
                        new BigDecimal("1.50"),
                        "tags",
                        SchemaBuilder.array(STRING_SCHEMA).build(),
                        List.of("a"),
                        "placed",
                        Timestamp.SCHEMA,
                        new Date(1),
                        "note",
                        STRING_SCHEMA,
                        "x".repeat(70_000))));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts(
                        "SELECT flag + 0, HEX(data), price, tags, CAST(placed AS CHAR), LENGTH(note) FROM orders"))
                .containsExactly("1 0102 1.50 [\"a\"] 1970-01-01 00:00:00.001000 70000");
    }

    @Test
    void changes_nothing_in_a_session_that_is_not_strict() {
        sink.database.execute("CREATE TABLE orders (id TINYINT, item VARCHAR(9), amount INT)");
        sink.start(
                        tolerant,
                        "connection.url",
                        sink.url + "&sessionVariables=sql_mode='NO_ENGINE_SUBSTITUTION'&jdbcCompliantTruncation=false")
                .put(List.of(order(0, 300, "axe", 1), order(1, 1, "", 1)));
        assertThat(tolerant.reasons).singleElement().asString().contains("Out of range value for column 'id'");
        assertThat(sink.texts("SELECT id, LENGTH(item) FROM orders")).containsExactly("1 0");
    }

    @Test
    void writes_to_a_table_of_another_database() {
        sink.database.execute("CREATE DATABASE sales");
        sink.start(tolerant, "table.name.format", "sales.${topic}").put(List.of(order(0, 1, "axe", 2)));
        assertThat(sink.texts("SELECT item FROM sales.orders")).containsExactly("axe");
        sink.database.execute("DROP DATABASE sales");
    }

    /** MySQL's URLs reach MariaDB's driver when MySQL's is not there. */
    @Test
    void takes_urls_of_mysql() {
        sink.start(tolerant, "connection.url", sink.url.replace("jdbc:mariadb:", "jdbc:mysql:"))
                .put(List.of(order(0, 1, "axe", 2)));
        assertThat(sink.texts("SELECT item FROM orders")).containsExactly("axe");
    }

    @Test
    void refuses_a_name_that_is_too_long() {
        assertThatThrownBy(() -> sink.start(Worker.strict(), "table.name.format", "a".repeat(70))
                        .put(List.of(order(0, 1, "axe", 2))))
                .hasMessageContaining("has 70 characters, and MySQL allows 64; shorten it with table.name.format");
    }

    @Test
    void goes_on_after_the_server_ended_its_connection() {
        JdbcSinkTask task = sink.start(tolerant);
        task.put(List.of(order(0, 1, "axe", 2)));
        for (String id : sink.texts(
                "SELECT id FROM information_schema.processlist WHERE db = DATABASE()" + " AND id <> CONNECTION_ID()")) {
            sink.database.execute("KILL " + id);
        }
        task.put(List.of(order(1, 2, "saw", 1)));
        assertThat(sink.texts("SELECT id FROM orders ORDER BY id")).containsExactly("1", "2");
    }

    @Test
    void doubts_a_table_that_was_truncated_and_filled_again() {
        assertThat(warningsAfterPause(
                        "TRUNCATE orders", "INSERT INTO orders VALUES (0, 'a', 9), (1, 'a', 9), (2, 'a', 9)"))
                .singleElement()
                .asString()
                .contains("was truncated, replaced or altered in the target");
    }
}
