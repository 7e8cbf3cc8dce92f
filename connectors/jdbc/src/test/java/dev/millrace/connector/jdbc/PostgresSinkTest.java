package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.plain;
import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class PostgresSinkTest extends SinkSuite {

    PostgresSinkTest() {
        super(TestDatabase.POSTGRESQL);
    }

    private String stored(String type, Schema schema, Object value, String... settings) {
        sink.database.execute("CREATE TABLE orders (v " + type + ")");
        sink.start(tolerant, settings)
                .put(List.of(schema == null ? plain(0, Map.of("v", value)) : record(0, "v", schema, value)));
        return tolerant.reasons.isEmpty()
                ? sink.texts("SELECT CAST(v AS TEXT) FROM orders").get(0)
                : tolerant.reasons.get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            uuid                           | 3fa85f64-5717-4562-b3fc-2c963f66afa6 | 3fa85f64-5717-4562-b3fc-2c963f66afa6
            json                           | {"a": [1, null]}                     | {"a": [1, null]}
            jsonb                          | {"a":1}                              | {"a": 1}
            inet                           | 192.0.2.7                            | 192.0.2.7/32
            interval                       | 1 day 02:03:04                       | 1 day 02:03:04
            citext                         | Ann                                  | Ann
            mood                           | happy                                | happy
            int4[]                         | {1,2}                                | {1,2}
            boolean                        | yes                                  | true
            numeric                        | 1.2345                               | 1.2345
            numeric(10,2)                  | 2.5                                  | 2.50
            smallint                       | 7.0                                  | 7
            real                           | 1.5                                  | 1.5
            money                          | 1.50                                 | $1.50
            bytea                          | YWJj                                 | \\x616263
            char(3)                        | ab                                   | ab
            time                           | 10:30:00.123456                      | 10:30:00.123456
            timestamp                      | 2024-02-29 10:30:00.123456           | 2024-02-29 10:30:00.123456
            timestamptz                    | 2024-02-29T10:30:00.123456+02:00     | 2024-02-29 08:30:00.123456+00
            point                          | (1,2)                                | (1,2)
            """)
    void takes_text_that_stands_for_a_value_of_the_type(String type, String text, String stored) {
        if (type.equals("mood")) {
            sink.database.execute("CREATE TYPE mood AS ENUM ('sad', 'happy')");
        }
        if (type.equals("citext")) {
            sink.database.execute("CREATE EXTENSION citext");
        }
        assertThat(stored(type, STRING_SCHEMA, text)).isEqualTo(stored);
    }

    @Test
    void takes_lists_for_arrays() {
        assertThat(stored("text[]", null, Arrays.asList("a \"b\", \\", "NULL", null)))
                .isEqualTo("{\"a \\\"b\\\", \\\\\",\"NULL\",NULL}");
    }

    @Test
    void takes_structs_for_documents() {
        Schema schema = SchemaBuilder.struct()
                .field("tags", SchemaBuilder.array(STRING_SCHEMA).build())
                .build();
        assertThat(stored("jsonb", schema, new Struct(schema).put("tags", List.of("a"))))
                .isEqualTo("{\"tags\": [\"a\"]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            integer      | 3000000000 | column 'v' of table public.orders: integer out of range
            varchar(3)   | 1234       | column 'v' of table public.orders is longer than the 3 characters that the column holds
            numeric(4,2) | 123.4      | column 'v' of table public.orders has more than the 2 digits before the decimal point that the column holds
            uuid         | 1234       | column 'v' of table public.orders: invalid input syntax for type uuid
            json         | {1234      | column 'v' of table public.orders: invalid input syntax for type json
            """)
    void names_the_column_but_no_value(String type, String text, String reason) {
        assertThat(stored(type, STRING_SCHEMA, text)).isEqualTo("topic orders partition 0 offset 0: " + reason);
    }

    @Test
    void stores_the_same_instant_whatever_the_zones_of_machine_and_session_are() {
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            long secondHalfPastTwo = 1_729_992_600_000L; // 2024-10-27T01:30Z, 02:30 in Berlin for the second time.
            stored("timestamptz", Timestamp.SCHEMA, new Date(secondHalfPastTwo), "db.timezone", "Europe/Berlin");
            assertThat(sink.texts("SELECT CAST(EXTRACT(EPOCH FROM v) AS BIGINT) FROM orders"))
                    .containsExactly(String.valueOf(secondHalfPastTwo / 1000));
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void uses_the_session_s_zone_for_text_and_defaults() {
        assertThat(stored("timestamptz", STRING_SCHEMA, "1970-01-01 02:00:00", "db.timezone", "UTC+2"))
                .isEqualTo("1970-01-01 00:00:00+00");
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
                        new byte[] {1, -1},
                        "small",
                        Schema.INT8_SCHEMA,
                        (byte) -7,
                        "tags",
                        SchemaBuilder.array(STRING_SCHEMA).build(),
                        List.of("a"),
                        "at",
                        Timestamp.SCHEMA,
                        new Date(1),
                        "zoned",
                        SchemaBuilder.string()
                                .name("io.debezium.time.ZonedTimestamp")
                                .build(),
                        "2024-02-29T10:30:00.123456Z")));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT flag, data, small, tags, at, zoned FROM orders"))
                .containsExactly("t \\x01ff -7 [\"a\"] 1970-01-01 00:00:00.001 2024-02-29 10:30:00.123456+00");
    }

    @Test
    void writes_to_a_table_of_another_schema() {
        sink.database.execute("CREATE SCHEMA sales");
        sink.start(tolerant, "table.name.format", "sales.${topic}").put(List.of(order(0, 1, "axe", 2)));
        assertThat(sink.texts("SELECT item FROM sales.orders")).containsExactly("axe");
    }

    /** PostgreSQL would cut the name, and two topics could share a table. */
    @Test
    void refuses_a_name_that_the_database_would_cut() {
        String name = "a".repeat(70);
        assertThatThrownBy(() ->
                        sink.start(Worker.strict(), "table.name.format", name).put(List.of(order(0, 1, "axe", 2))))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining(
                        "has 70 bytes, and PostgreSQL would cut it to 63; shorten it with table.name.format");
        sink.start(tolerant).put(List.of(record(0, name, INT64_SCHEMA, 1L)));
        assertThat(tolerant.reasons.get(0)).contains("has 70 bytes");
    }

    @Test
    void goes_on_after_the_server_ended_its_connection() {
        JdbcSinkTask task = sink.start(tolerant);
        task.put(List.of(order(0, 1, "axe", 2)));
        sink.database.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'millrace'"
                        + " AND datname = current_database()");
        task.put(List.of(order(1, 2, "saw", 1)));
        assertThat(sink.texts("SELECT id FROM orders ORDER BY id")).containsExactly("1", "2");
    }

    @Test
    void asks_to_try_again_when_the_connection_ends_in_a_transaction() {
        JdbcSinkTask task = sink.start(tolerant);
        task.put(List.of(order(0, 1, "axe", 2)));
        sink.database.execute("CREATE FUNCTION kill() RETURNS trigger AS 'BEGIN PERFORM"
                + " pg_terminate_backend(pg_backend_pid()); RETURN NEW; END' LANGUAGE plpgsql");
        sink.database.execute("CREATE TRIGGER kill BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION kill()");
        assertThatThrownBy(() -> task.put(List.of(order(1, 2, "saw", 1)))).isInstanceOf(RetriableException.class);
        sink.database.execute("DROP TRIGGER kill ON orders");
        task.put(List.of(order(1, 2, "saw", 1)));
        assertThat(sink.texts("SELECT id FROM orders ORDER BY id")).containsExactly("1", "2");
        assertThat(tolerant.setAside).isEmpty();
    }

    @Test
    void sets_a_record_aside_that_a_trigger_refuses() {
        JdbcSinkTask task = sink.start(tolerant);
        task.put(List.of(order(0, 1, "axe", 2)));
        sink.database.execute("CREATE FUNCTION refuse() RETURNS trigger AS 'BEGIN IF NEW.id = 2 THEN RAISE EXCEPTION"
                + " ''no twos''; END IF; RETURN NEW; END' LANGUAGE plpgsql");
        sink.database.execute("CREATE TRIGGER refuse BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION refuse()");
        task.put(List.of(order(1, 2, "saw", 1), order(2, 3, "oak", 1)));
        assertThat(tolerant.reasons).containsExactly("topic orders partition 0 offset 1: table public.orders: no twos");
        assertThat(sink.texts("SELECT id FROM orders ORDER BY id")).containsExactly("1", "3");
    }

    @Test
    void says_that_an_upsert_needs_a_unique_key() {
        sink.database.execute("CREATE TABLE orders (id BIGINT, item TEXT, amount INT)");
        assertThatThrownBy(() -> sink.start(
                                tolerant, "insert.mode", "upsert", "pk.mode", "record_value", "pk.fields", "id")
                        .put(List.of(order(0, 1, "axe", 2))))
                .hasMessageContaining("the table has no primary key or unique constraint on just the key's columns");
    }

    @Test
    void fails_when_the_user_lacks_a_right() {
        sink.database.execute("CREATE TABLE orders (id BIGINT, item TEXT, amount INT)");
        sink.database.execute("DROP ROLE IF EXISTS clerk");
        sink.database.execute("CREATE ROLE clerk LOGIN");
        JdbcSinkTask task = sink.start(
                tolerant, "connection.url", sink.url.replace("user=postgres", "user=clerk"), "exactly.once", "false");
        assertThatThrownBy(() -> task.put(List.of(order(0, 1, "axe", 2), order(1, 2, "saw", 1))))
                .isNotInstanceOf(RetriableException.class)
                .hasMessage("the database failed: table public.orders: permission denied for table orders");
        assertThat(tolerant.setAside).isEmpty();
    }

    /** A server on another machine may be started with any of these. */
    @Test
    void names_what_is_wrong_with_a_connection() {
        assertThatThrownBy(() ->
                        sink.start(Worker.strict(), "connection.url", sink.url.replaceFirst("/test\\d+", "/missing")))
                .hasMessageStartingWith(
                        "connection.url: can't connect: there is no database at jdbc:postgresql://127.0.0.1:")
                .hasMessageEndingWith("/missing; create it first");
    }

    @Test
    void writes_null_where_other_rows_have_text() {
        sink.start(tolerant)
                .put(List.of(
                        record(0, "note", OPTIONAL_STRING_SCHEMA, null),
                        record(1, "note", OPTIONAL_STRING_SCHEMA, "a"),
                        record(2, "note", OPTIONAL_STRING_SCHEMA, null)));
        assertThat(sink.texts("SELECT COUNT(*), COUNT(note) FROM orders")).containsExactly("3 1");
    }

    @Test
    void closes_its_connection() {
        JdbcSinkTask task = sink.start(Worker.strict());
        task.put(List.of(order(0, 1, "axe", 2)));
        task.stop();
        Jdbi.create(sink.url)
                .useHandle(handle -> org.awaitility.Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> handle.createQuery("SELECT COUNT(*) FROM pg_stat_activity WHERE application_name ="
                                        + " 'millrace' AND datname = current_database()")
                                .mapTo(long.class)
                                .one()
                                .equals(0L)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TRUNCATE orders; INSERT INTO orders VALUES (0, 'axe', 9), (1, 'axe', 9), (2, 'axe', 9)",
                "CREATE TABLE saved (LIKE orders INCLUDING ALL); INSERT INTO saved TABLE orders; DROP TABLE orders; ALTER TABLE saved RENAME TO orders",
                "ALTER TABLE orders ALTER amount TYPE integer USING 0"
            })
    void doubts_a_table_whose_rows_were_replaced(String statements) {
        assertThat(warningsAfterPause(statements.split("; ")))
                .singleElement()
                .asString()
                .contains("was truncated, replaced or altered in the target");
    }

    @Test
    void doubts_a_table_whose_trigger_leaves_a_row_out() {
        assertThat(
                        warningsAfterPause(
                                "CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'",
                                "CREATE TRIGGER frozen BEFORE INSERT ON orders FOR EACH ROW WHEN (new.id = 3) EXECUTE FUNCTION skip()"))
                .singleElement()
                .asString()
                .contains("has a trigger or rule that leaves rows out");
    }
}
