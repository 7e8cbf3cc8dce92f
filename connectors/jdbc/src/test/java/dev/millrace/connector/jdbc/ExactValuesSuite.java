package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.plain;
import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.FLOAT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.FLOAT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.JsonReader;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** On every database, a value is stored exactly, or is a bad record that names table and column. */
abstract class ExactValuesSuite {

    private static final String UNAVAILABLE = "__debezium_unavailable_value";

    private final TestDatabase kind;
    private final TestSink sink;
    private final Worker worker = Worker.tolerant();

    ExactValuesSuite(TestDatabase kind) {
        this.kind = kind;
        this.sink = TestSink.on(kind);
    }

    @AfterEach
    void stop() {
        sink.close();
    }

    /** Returns statements that create the types that {@link #cases} need. */
    List<String> types() {
        return List.of();
    }

    /**
     * Returns a line for each case: the column's type, the kind of value, its text, and the stored text or, after an
     * exclamation mark, a part of the reason for its refusal.
     */
    abstract String cases();

    /** Returns SQL for the text of the column v. */
    abstract String text(String type);

    @Test
    void each_value_is_stored_exactly_or_refused_with_its_column() throws ValueException {
        types().forEach(sink.database::execute);
        JdbcSinkTask task = sink.start(worker);
        SoftAssertions softly = new SoftAssertions();
        int number = 0;
        for (String line : cases().lines().toList()) {
            String[] cells = line.split(" *\\| *", -1);
            String table = "t" + number;
            sink.database.execute("CREATE TABLE " + table + " (v " + cells[0] + ")");
            SinkRecord given = given(
                    cells[1],
                    cells[2].replace("<NUL>", "\0").replace("<HALF>", "\uD83D").replace('_', ' '));
            worker.reasons.clear();
            task.put(List.of(new SinkRecord(table, 0, null, null, given.valueSchema(), given.value(), 0)));
            List<String> stored = sink.texts("SELECT " + text(cells[0]) + " FROM " + table);
            if (cells[3].startsWith("!")) {
                softly.assertThat(String.join("", worker.reasons) + stored)
                        .as(line)
                        .containsIgnoringCase(table)
                        .containsPattern("(?i)['`]v['`]")
                        .contains(cells[3].substring(1))
                        .endsWith("[]");
            } else {
                softly.assertThat(String.join("", worker.reasons) + String.join("", stored))
                        .as(line)
                        .isEqualTo(cells[3]);
            }
            number++;
        }
        softly.assertAll();
    }

    private static SinkRecord given(String kind, String text) throws ValueException {
        if (kind.equals("plain")) {
            Object value = text.matches("[-.\\d]+|true") ? JsonReader.read(text) : text;
            return plain(0, Map.of("v", value));
        }
        Schema schema = switch (kind) {
            case "text" -> STRING_SCHEMA;
            case "int64" -> INT64_SCHEMA;
            case "float32" -> FLOAT32_SCHEMA;
            case "float64" -> FLOAT64_SCHEMA;
            case "bytes" -> Schema.BYTES_SCHEMA;
            default -> ConnectTypes.builder(LogicalType.valueOf(kind)).build();
        };
        Object value = schema.type() == Schema.Type.INT64 && text.matches("-?\\d+")
                ? Long.valueOf(text)
                : ConnectValues.toConnect(schema, text);
        return record(0, "v", schema, value);
    }

    private JdbcSinkTask upserts(String... more) {
        List<String> settings =
                new ArrayList<>(List.of("insert.mode", "upsert", "pk.mode", "record_value", "pk.fields", "id"));
        settings.addAll(List.of(more));
        return sink.start(worker, settings.toArray(String[]::new));
    }

    private static SinkRecord post(long offset, int id, int views, String body) {
        return record(offset, "id", INT32_SCHEMA, id, "views", INT32_SCHEMA, views, "body", STRING_SCHEMA, body);
    }

    @Test
    void an_unavailable_value_is_left_out_of_an_update_and_refused_for_a_new_row() {
        upserts().put(List.of(post(0, 1, 1, "long"), post(1, 1, 2, UNAVAILABLE), post(2, 2, 1, UNAVAILABLE)));

        assertThat(sink.texts("SELECT id, views, body FROM orders")).containsExactly("1 2 long");
        assertThat(worker.reasons)
                .singleElement()
                .asString()
                .containsIgnoringCase("offset 2: column 'body' of table ")
                .contains("REPLICA IDENTITY FULL");
    }

    @Test
    void an_unavailable_value_is_never_inserted() {
        sink.start(worker).put(List.of(post(0, 1, 1, UNAVAILABLE)));

        assertThat(worker.reasons).singleElement().asString().contains("REPLICA IDENTITY FULL");
    }

    @Test
    void keys_stay_apart_in_a_new_table_whatever_their_blanks_and_length() {
        List<String> keys = List.of("a", "a ", "A", "á", "k".repeat(700));
        List<SinkRecord> records = new ArrayList<>();
        keys.forEach(key -> records.add(record(records.size(), "id", STRING_SCHEMA, key)));

        upserts().put(records);

        assertThat(sink.texts("SELECT id FROM orders")).containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void a_collation_that_ignores_case_lets_no_row_replace_another() {
        assumeTrue(kind == TestDatabase.MARIADB, "the default collation tells them apart");
        sink.database.execute("CREATE TABLE orders (id VARCHAR(9) COLLATE utf8mb4_general_ci PRIMARY KEY, n INT)");
        List<SinkRecord> records = new ArrayList<>();
        List.of("a", "a", "A", "a ")
                .forEach(key -> records.add(
                        record(records.size(), "id", STRING_SCHEMA, key, "n", INT32_SCHEMA, records.size())));

        upserts().put(records);

        assertThat(sink.texts("SELECT id, n FROM orders")).containsExactly("a 1");
        assertThat(worker.reasons).hasSize(2).allMatch(reason -> reason.contains("utf8mb4_nopad_bin"));
    }

    @Test
    void the_two_moments_of_a_repeated_hour_are_not_one_key() {
        Instant first = Instant.parse("2024-10-27T00:30:00Z");

        upserts("db.timezone", "Europe/Berlin")
                .put(List.of(
                        record(0, "id", Timestamp.SCHEMA, Date.from(first), "n", INT32_SCHEMA, 1),
                        record(1, "id", Timestamp.SCHEMA, Date.from(first.plusSeconds(3600)), "n", INT32_SCHEMA, 2)));

        assertThat(sink.texts("SELECT n FROM orders")).containsExactly("1");
        assertThat(worker.reasons).singleElement().asString().contains("the hour that db.timezone repeats");
    }

    @Test
    void a_local_timestamp_of_debezium_stays_as_it_is_in_any_zone() {
        Schema local = ConnectTypes.builder(LogicalType.LOCAL_MICRO_TIMESTAMP).build();

        sink.start(worker, "db.timezone", "Europe/Berlin").put(List.of(record(0, "v", local, 1_709_287_200_123_456L)));

        assertThat(sink.texts("SELECT v FROM orders")).containsExactly("2024-03-01 10:00:00.123456");
    }

    @Test
    void a_rounded_binary_fraction_gets_one_warning_and_is_no_key() {
        assumeTrue(kind != TestDatabase.SQLITE, "SQLite rounds nothing");
        sink.database.execute("CREATE TABLE orders (id DECIMAL(9, 2) PRIMARY KEY, price DECIMAL(9, 2))");
        try (LoggedWarnings warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            upserts()
                    .put(List.of(
                            record(0, "id", FLOAT64_SCHEMA, 1.0, "price", FLOAT64_SCHEMA, 0.125),
                            record(1, "id", FLOAT64_SCHEMA, 2.0, "price", FLOAT64_SCHEMA, 0.1 + 0.2),
                            record(2, "id", FLOAT64_SCHEMA, 1.001, "price", FLOAT64_SCHEMA, 1.0)));

            assertThat(warnings.lines()).singleElement().asString().containsIgnoringCase("column 'price'");
        }
        assertThat(sink.texts("SELECT id, price FROM orders ORDER BY id")).containsExactly("1.00 0.13", "2.00 0.30");
        assertThat(worker.reasons).singleElement().asString().contains("is part of the primary key");
    }

    @Test
    void a_default_in_place_of_null_gets_one_warning() {
        sink.database.execute("CREATE TABLE orders (id INT PRIMARY KEY, tier VARCHAR(9))");
        Schema tier = SchemaBuilder.string().optional().defaultValue("basic").build();

        try (LoggedWarnings warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            upserts()
                    .put(List.of(
                            record(0, "id", INT32_SCHEMA, 1, "tier", tier, null),
                            record(1, "id", INT32_SCHEMA, 2, "tier", tier, null)));

            assertThat(sink.texts("SELECT tier FROM orders")).containsExactly("basic", "basic");
            assertThat(warnings.lines()).singleElement().asString().contains("tier", "replace.null.with.default");
        }
    }

    @Test
    void a_negative_zero_keeps_its_sign_or_gets_a_warning() {
        try (LoggedWarnings warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            sink.start(worker).put(List.of(record(0, "v", FLOAT64_SCHEMA, -0.0)));

            boolean kept = sink.rows("SELECT v FROM orders").equals(List.of(-0.0));
            assertThat(kept)
                    .isEqualTo(Set.of(TestDatabase.POSTGRESQL, TestDatabase.DUCKDB, TestDatabase.SQLITE)
                            .contains(kind));
            assertThat(warnings.lines()).hasSize(kept ? 0 : 1);
        }
    }

    @Test
    void a_new_table_holds_the_decimals_of_its_source() {
        assumeTrue(kind != TestDatabase.DUCKDB, "DuckDB's decimals have a fixed scale, and grow to text in a copy");
        BigDecimal third = new BigDecimal("0.33333333333333333333");
        BigDecimal large = new BigDecimal("9".repeat(kind == TestDatabase.MARIADB ? 65 : 78));
        Schema wide =
                Decimal.builder(0).parameter("connect.decimal.precision", "78").build();

        sink.start(worker)
                .put(List.of(
                        record(
                                0,
                                "part",
                                Decimal.schema(18),
                                new BigDecimal("12.5").setScale(18),
                                "n",
                                wide,
                                BigDecimal.ONE),
                        record(1, "part", Decimal.schema(20), third, "n", wide, large)));

        assertThat(worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT part FROM orders ORDER BY n").stream().map(BigDecimal::new))
                .usingElementComparator(BigDecimal::compareTo)
                .containsExactly(new BigDecimal("12.5"), third);
        assertThat(sink.texts("SELECT MAX(n) FROM orders")).containsExactly(large.toPlainString());
    }

    @Test
    void evolving_allows_null_where_a_field_has_vanished_or_become_optional() {
        sink.database.execute("CREATE TABLE orders (id INT PRIMARY KEY, gone INT NOT NULL,"
                + " note VARCHAR(9) DEFAULT 'new' NOT NULL, kept INT DEFAULT 7 NOT NULL)");

        upserts("auto.evolve", "true")
                .put(List.of(
                        record(0, "id", INT32_SCHEMA, 1, "note", OPTIONAL_STRING_SCHEMA, null),
                        record(1, "id", INT32_SCHEMA, 2)));

        assertThat(worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT * FROM orders ORDER BY id")).containsExactly("1 null null 7", "2 null new 7");
        assertThatThrownBy(() -> sink.database.execute("UPDATE orders SET kept = NULL"))
                .hasMessageMatching("(?is).*null.*");
    }

    @Test
    void identity_columns_keep_their_ids_and_computed_columns_their_rule() {
        String identity = switch (kind) {
            case MARIADB -> "AUTO_INCREMENT";
            case SQLITE, DUCKDB -> "";
            default -> "GENERATED ALWAYS AS IDENTITY";
        };
        sink.database.execute("CREATE TABLE orders (id INTEGER " + identity + " PRIMARY KEY, n INT,"
                + " twice INT GENERATED ALWAYS AS (2 * n)"
                + (kind == TestDatabase.H2 || kind == TestDatabase.DUCKDB ? ")" : " STORED)"));

        sink.start(worker, "name", "inserts").put(List.of(counted(0, 0, 1), counted(1, 40, 1)));
        upserts().put(List.of(counted(0, 40, 2), counted(1, 41, 3)));

        assertThat(worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT * FROM orders ORDER BY id")).containsExactly("0 1 2", "40 2 4", "41 3 6");
    }

    private static SinkRecord counted(long offset, int id, int n) {
        return record(offset, "id", INT32_SCHEMA, id, "n", INT32_SCHEMA, n, "twice", INT32_SCHEMA, 2 * n);
    }

    @Test
    void the_column_of_a_key_comes_from_its_header_or_from_the_table() {
        sink.database.execute("CREATE TABLE film (film_id INT PRIMARY KEY, n INT)");
        SinkRecord named = keyed("actor", 0, 1, "actor_id", 1);
        named.headers().add(KeyColumn.header("actor_id"));

        sink.start(worker, "insert.mode", "upsert", "pk.mode", "record_key")
                .put(List.of(named, keyed("film", 0, 2, "film_id", 2), keyed("film", 1, 2, "film_id", 3)));

        assertThat(sink.texts("SELECT actor_id, film_id FROM actor, film")).containsExactly("1 2");
        assertThat(worker.reasons).singleElement().asString().contains("one value in the record's key and another");
    }

    private static SinkRecord keyed(String topic, long offset, int key, String field, int id) {
        SinkRecord value = record(offset, field, INT32_SCHEMA, id, "n", INT32_SCHEMA, 1);
        return new SinkRecord(topic, 0, INT32_SCHEMA, key, value.valueSchema(), value.value(), offset);
    }

    @Test
    void an_upsert_without_a_unique_key_names_its_table() {
        assumeTrue(kind != TestDatabase.H2, "MERGE needs none");
        sink.database.execute("CREATE TABLE orders (id INT, views INT, body VARCHAR(9))");

        assertThatThrownBy(() -> upserts().put(List.of(post(0, 1, 1, "a"))))
                .hasMessageMatching(".*table \\S*orders: the table has no primary key or unique constraint.*");
    }
}
