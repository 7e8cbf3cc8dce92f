package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SinkSuite.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Bulk statements leave a table as plain statements do. A column's default tells which statement has written a row. */
@Tag("long")
class PostgresBulkTest {

    private static final String SENT_BY = "sent_by text DEFAULT substring(current_query() FROM '^COPY|unnest|VALUES')";
    private static final String FORMAT = "format text DEFAULT substring(current_query() FROM 'binary')";
    private static final String ORDERS =
            "CREATE TABLE orders (id bigint PRIMARY KEY, item text, amount int, " + SENT_BY + ")";
    private static final int ROWS = 300;

    /** Too few rows for a bulk statement. */
    private static final String PLAIN_BATCH = "50";

    private record Kind(String type, Schema schema, Function<Random, Object> values) {}

    private static final Schema TEXT = Schema.OPTIONAL_STRING_SCHEMA;

    @SuppressWarnings("JavaUtilDate") // Connect's type for times.
    private static final List<Kind> KINDS = List.of(
            new Kind("text", TEXT, PostgresBulkTest::text),
            new Kind("varchar(40)", TEXT, PostgresBulkTest::text),
            new Kind("text", TEXT, random -> text(random).repeat(random.nextInt(300))),
            new Kind("text", Schema.OPTIONAL_BOOLEAN_SCHEMA, Random::nextBoolean),
            texts("char(3)", "", "a", "a  ", "äöü"),
            texts("\"char\"", "", "a", "\\"),
            texts("name", "pg", "a\tb"),
            new Kind("smallint", Schema.OPTIONAL_INT8_SCHEMA, random -> (byte) random.nextInt()),
            new Kind("bigint", Schema.OPTIONAL_INT64_SCHEMA, Random::nextLong),
            texts("integer", "7", " -7 ", "7.0", "1e+3"),
            new Kind("real", Schema.OPTIONAL_FLOAT32_SCHEMA, random -> Float.intBitsToFloat(random.nextInt())),
            new Kind("float8", Schema.OPTIONAL_FLOAT64_SCHEMA, random -> Double.longBitsToDouble(random.nextLong())),
            texts("real", "NaN", "-Infinity", "-0.0", "1.4e-45", "3.4028235e38", "7.038531e-26"),
            texts("float8", "NaN", "inf", "-0.0", "4.9e-324", "1.7976931348623157e308", "2e23"),
            new Kind(
                    "numeric",
                    Decimal.builder(20).optional().build(),
                    random -> new BigDecimal(new BigInteger(random.nextInt(200), random), 20)),
            texts("numeric", "1e3", "0e-10", "0e5", "-0.00", "1.50", "1e-2000", "1e2000", "NaN", "Infinity"),
            new Kind("numeric(8,2)", Schema.OPTIONAL_FLOAT64_SCHEMA, random -> random.nextDouble() * 1000),
            texts("money", "1.50", "-3", "$1,000.25"),
            new Kind("boolean", Schema.OPTIONAL_BOOLEAN_SCHEMA, Random::nextBoolean),
            new Kind("bytea", Schema.OPTIONAL_BYTES_SCHEMA, PostgresBulkTest::bytes),
            texts("bit(3)", "101", "000"),
            texts("varbit(5)", "", "10110"),
            texts("date", "2024-02-29", "-0043-03-15", "+12345-01-01", "infinity", "01/02/2024"),
            texts("time(3)", "10:00", "24:00", "23:59:59.999"),
            texts("timetz", "10:00:00.5+02:00", "00:00Z"),
            texts("timestamp", "2024-03-01 10:00:00.000001", "0001-01-01T00:00:00", "2024-03-01T10:00:00Z", "epoch"),
            texts("timestamptz(0)", "2024-10-27 02:30:00", "2024/03/01 10:00", "2024-03-01 10:00:00 CET"),
            new Kind(
                    "timestamptz",
                    Timestamp.builder().optional().build(),
                    random -> new Date(random.nextLong() % 200_000_000_000_000L)),
            texts("interval(3)", "1", "1:30", "P1Y2M3DT4H5M6.78S", "-1 day +02:00", "PT-0.5S"),
            new Kind("uuid", TEXT, random -> new UUID(random.nextLong(), random.nextLong()).toString()),
            texts("json", "{\"a\":\t\"\\\\.\\n\",\r\n\"a\": 1}", "null"),
            new Kind("jsonb", SchemaBuilder.array(TEXT).optional().build(), random -> List.of(text(random))),
            texts("xml", "<a>\n</a>", "b"),
            texts("inet", "192.0.2.7", "2001:db8::/32"),
            texts("box", "(1,2),(3,4)"),
            texts("int4range", "[1,5]", "empty"),
            texts("tsvector", "'a b':1 c"),
            texts("mood", "sad", "NULL"),
            texts("pair", "(1,\"a, b\")", "(,)"),
            texts("price", "1.5", "999.99"),
            texts("prices", "[1.5, null]", "{}"),
            new Kind(
                    "text[]",
                    SchemaBuilder.array(TEXT).optional().build(),
                    random -> Arrays.asList(text(random), null)),
            texts("int[]", "[[1,2],[3,4]]", "[0:1]={5,6}", "[]"),
            texts("varchar(2)[]", "[\"ab\"]"),
            texts("bytea[]", "[\"AP8=\"]"),
            texts("box[]", "[\"(1,2),(3,4)\", \"(0,0),(1,1)\"]"));

    /** Values that all have a binary form. */
    @SuppressWarnings("JavaUtilDate")
    private static final List<Kind> BINARY_KINDS = List.of(
            new Kind("text", TEXT, random -> text(random).repeat(random.nextInt(3000))),
            new Kind("varchar(40)", TEXT, PostgresBulkTest::text),
            texts("char(3)", "", "a", "a  ", "äöü"),
            new Kind("boolean", Schema.OPTIONAL_BOOLEAN_SCHEMA, Random::nextBoolean),
            texts("smallint", "-32768", "32767", "0"),
            new Kind("integer", Schema.OPTIONAL_INT32_SCHEMA, Random::nextInt),
            new Kind("bigint", Schema.OPTIONAL_INT64_SCHEMA, Random::nextLong),
            new Kind("real", Schema.OPTIONAL_FLOAT32_SCHEMA, random -> Float.intBitsToFloat(random.nextInt())),
            new Kind("float8", Schema.OPTIONAL_FLOAT64_SCHEMA, random -> Double.longBitsToDouble(random.nextLong())),
            texts("real", "NaN", "-Infinity", "-0.0", "1.4e-45", "3.4028235e38"),
            texts("float8", "NaN", "inf", "-0.0", "4.9e-324", "1.7976931348623157e308"),
            new Kind("numeric", TEXT, random -> decimal(random, 55, 25)),
            new Kind("numeric", TEXT, random -> decimal(random, 200, 70)),
            new Kind("numeric(30,6)", TEXT, random -> decimal(random, 55, 6)),
            texts("numeric", "0", "-0.00", "10000", "0.0001", "1.0000", "100000000.00000", "999999999999999", "1e-999"),
            texts("numeric", "99999999999999.9", "-9999999999999999", "100000000000000000000.0000", "0.5"),
            new Kind("bytea", Schema.OPTIONAL_BYTES_SCHEMA, PostgresBulkTest::bytes),
            texts("date", "2024-02-29", "0001-01-01", "9999-12-31", "1582-10-10", "1999-12-31"),
            texts("timestamp", "1999-12-31 23:59:59.999999", "0001-01-01T00:00:00", "2024-03-31 02:30:00"),
            texts("timestamptz(0)", "2024-10-27 02:30:00", "1850-01-01 00:00:00", "2024-03-01T10:00:00-11:30"),
            new Kind(
                    "timestamptz",
                    Timestamp.builder().optional().build(),
                    random -> new Date(random.nextLong() % 60_000_000_000_000L)),
            new Kind("uuid", TEXT, random -> new UUID(random.nextLong(), random.nextLong()).toString()),
            texts("uuid", "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11"),
            texts("json", "{\"a\":\t\"ß\",\r\n\"a\": 1}", "null"),
            new Kind("jsonb", SchemaBuilder.array(TEXT).optional().build(), random -> List.of(text(random))),
            texts("mood", "sad", "NULL"));

    private final TestSink sink = TestSink.on(TestDatabase.POSTGRESQL);
    private final Worker worker = Worker.tolerant();

    @AfterEach
    void stop() {
        sink.close();
    }

    private static Kind texts(String type, String... values) {
        return new Kind(type, TEXT, random -> values[random.nextInt(values.length)]);
    }

    private static String text(Random random) {
        String[] parts = {"\\", "\\.", "\\N", "\n", "\r", "\t", "\"", "'", ",", "{", "NULL", " ", "a", "ß", "😀", "\b"};
        return random.ints(random.nextInt(6), 0, parts.length)
                .mapToObj(part -> parts[part])
                .collect(Collectors.joining());
    }

    private static String decimal(Random random, int bitsMax, int scaleMax) {
        BigDecimal number =
                new BigDecimal(new BigInteger(random.nextInt(bitsMax + 1), random), random.nextInt(scaleMax + 1));
        return (random.nextBoolean() ? number : number.negate()).toPlainString();
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[random.nextInt(9)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static List<SinkRecord> records(long from, int count, LongFunction<SinkRecord> record) {
        return LongStream.range(from, from + count).mapToObj(record).toList();
    }

    private static List<SinkRecord> orders(long from) {
        return records(from, ROWS, offset -> order(offset, offset, "axe", 1));
    }

    private void execute(String script) {
        sink.database.useTransaction(handle -> {
            try (var statement = handle.getConnection().createStatement()) {
                statement.execute(script);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private List<String> statements(String table) {
        return sink.texts("SELECT sent_by, count(*) FROM " + table + " GROUP BY 1 ORDER BY 1");
    }

    private JdbcSinkTask start(Worker worker, String mode, String... more) {
        List<String> settings = new ArrayList<>(
                List.of("insert.mode", mode, "pk.mode", "record_value", "pk.fields", "id", "auto.create", "false"));
        settings.addAll(List.of(more));
        return sink.start(worker, settings.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"insert, COPY", "upsert, unnest"})
    void values_of_all_types_arrive_as_by_plain_statements(String mode, String statement) {
        assertArriveAsByPlainStatements(KINDS, mode, statement + " null");
    }

    @Test
    void upserts_fill_an_empty_table_by_copy_until_a_key_comes_again() {
        execute(ORDERS);
        start(worker, "upsert", "batch.size", String.valueOf(ROWS))
                .put(Stream.of(
                                orders(0),
                                orders(ROWS),
                                records(2 * ROWS, ROWS, offset -> order(offset, offset - 1, "saw", 1)))
                        .flatMap(List::stream)
                        .toList());

        assertThat(sink.texts("SELECT sent_by, item, count(*) FROM orders GROUP BY 1, 2 ORDER BY 1, 2"))
                .containsExactly("COPY axe 299", "COPY saw 1", "unnest axe 300", "unnest saw 299");
    }

    @Test
    void binary_values_arrive_as_by_plain_statements() {
        assertArriveAsByPlainStatements(BINARY_KINDS, "insert", "COPY binary");
    }

    @ParameterizedTest
    @CsvSource({
        "numeric, NaN",
        "numeric, 1e3",
        "numeric, 1e-2000",
        "date, infinity",
        "date, -0043-03-15",
        "timestamp, +12345-01-01T00:00:00",
        "timestamptz, 2024/03/01 10:00",
        "uuid, {a0eebc999c0b4ef8bb6d6bb9bd380a11}"
    })
    void a_value_without_a_binary_form_is_copied_as_text(String type, String value) {
        assertArriveAsByPlainStatements(List.of(texts(type, value)), "insert", "COPY null");
    }

    @Test
    void a_number_beyond_its_column_costs_one_row() {
        execute("CREATE TABLE orders (id integer, item text, amount smallint)");
        start(worker, "insert")
                .put(records(
                        0,
                        4 * ROWS,
                        offset -> order(offset, offset == 7 ? 1L << 32 : offset, "axe", offset == 1000 ? 1 << 16 : 1)));
        assertThat(worker.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(7L, 1000L);
        assertThat(sink.texts("SELECT count(*), min(amount) FROM orders")).containsExactly((4 * ROWS - 2) + " 1");
    }

    /** An integer and a real have four bytes each. After five transactions, the server keeps the sink's statements. */
    @ParameterizedTest
    @CsvSource({"read%5C%20committed, 1", "read%5C%20committed, 20", "repeatable%5C%20read, 1"})
    void a_type_that_changes_while_the_sink_waits_changes_no_value(String isolation, int earlier) throws Exception {
        execute(ORDERS);
        String options = "&options=-c%20lock_timeout=60000%20-c%20default_transaction_isolation=" + isolation;
        JdbcSinkTask task = start(worker, "insert", "connection.url", sink.url + options);
        for (int i = 0; i < earlier; i++) {
            task.put(orders((long) i * ROWS));
            task.flush(Map.of());
        }
        try (Handle other = Jdbi.open(sink.url)) {
            other.begin().execute("ALTER TABLE orders ALTER amount TYPE real");
            CompletableFuture<Void> put = CompletableFuture.runAsync(() -> {
                task.put(orders((long) earlier * ROWS));
                task.flush(Map.of());
            });
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !sink.rows("SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
                            .isEmpty());
            other.commit();
            put.get();
        }
        assertThat(sink.texts("SELECT count(*), CAST(amount AS text) FROM orders WHERE sent_by = 'COPY' GROUP BY 2"))
                .containsExactly((earlier + 1) * ROWS + " 1");
    }

    @Test
    void a_copy_needs_only_the_right_to_insert_its_columns() {
        execute("CREATE TABLE orders (id bigint, item text, amount int, " + FORMAT + "); DROP ROLE IF EXISTS clerk;"
                + " CREATE ROLE clerk LOGIN; GRANT INSERT (id, item, amount) ON orders TO clerk");
        String url = sink.url.replace("user=postgres", "user=clerk");
        start(worker, "insert", "connection.url", url, "exactly.once", "false").put(orders(0));
        assertThat(sink.texts("SELECT format, count(*) FROM orders GROUP BY 1")).containsExactly("binary " + ROWS);
    }

    private void assertArriveAsByPlainStatements(List<Kind> kinds, String mode, String statement) {
        execute("CREATE TYPE mood AS ENUM ('sad', 'NULL'); CREATE TYPE pair AS (n int, t text);"
                + " CREATE DOMAIN price AS numeric(5, 2); CREATE DOMAIN prices AS price[]");
        SchemaBuilder builder = SchemaBuilder.struct().field("id", Schema.INT64_SCHEMA);
        StringBuilder columns = new StringBuilder("id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
                + " twice bigint GENERATED ALWAYS AS (2 * id) STORED, absent int DEFAULT 7, " + SENT_BY + ", "
                + FORMAT);
        for (int i = 0; i < kinds.size(); i++) {
            builder.field("c" + i, kinds.get(i).schema());
            columns.append(", c").append(i).append(' ').append(kinds.get(i).type());
        }
        Schema schema = builder.build();
        Random random = new Random(1);
        List<SinkRecord> records = records(0, 2 * ROWS, offset -> {
            Struct value = new Struct(schema).put("id", mode.equals("insert") ? offset : random.nextInt(ROWS));
            for (int i = 0; i < kinds.size(); i++) {
                value.put(
                        "c" + i,
                        random.nextInt(10) == 0 ? null : kinds.get(i).values().apply(random));
            }
            return Worker.record(offset, null, null, schema, value);
        });

        for (String table : List.of("bulk", "plain")) {
            execute("CREATE TABLE " + table + " (" + columns + ")");
            String batchSize = table.equals("bulk") ? String.valueOf(ROWS) : PLAIN_BATCH;
            start(
                            worker,
                            mode,
                            "name",
                            table,
                            "table.name.format",
                            table,
                            "batch.size",
                            batchSize,
                            "db.timezone",
                            "Europe/Berlin")
                    .put(records);
        }

        assertThat(worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT DISTINCT sent_by, format FROM bulk")).containsExactly(statement);
        assertThat(sink.texts("SELECT DISTINCT sent_by FROM plain")).containsExactly("VALUES");
        execute("ALTER TABLE bulk DROP sent_by, DROP format; ALTER TABLE plain DROP sent_by, DROP format");
        assertThat(sink.texts("SELECT CAST(t AS text) FROM bulk t ORDER BY id"))
                .isEqualTo(sink.texts("SELECT CAST(t AS text) FROM plain t ORDER BY id"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert", "upsert"})
    void bad_rows_cost_one_row_each_with_the_lines_of_plain_statements(String mode) {
        List<SinkRecord> records = records(
                0, 4 * ROWS, offset -> order(offset, offset, offset % 500 == 7 ? "{" : "{}", offset == 900 ? -1 : 1));
        Worker plain = Worker.tolerant();
        execute("CREATE TABLE orders (id bigint PRIMARY KEY, item json, amount int CHECK (amount > 0), " + SENT_BY
                + ")");
        start(plain, mode, "name", "plain", "batch.size", PLAIN_BATCH).put(records);
        execute("TRUNCATE orders");

        start(worker, mode).put(records);

        assertThat(worker.reasons).hasSize(4).isEqualTo(plain.reasons);
        assertThat(sink.texts("SELECT count(*), count(DISTINCT sent_by) FROM orders"))
                .containsExactly((4 * ROWS - 4) + " 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE orders ENABLE ROW LEVEL SECURITY",
                "CREATE RULE log AS ON INSERT TO orders DO ALSO NOTIFY orders",
                "CREATE TRIGGER same BEFORE UPDATE ON orders FOR EACH ROW"
                        + " EXECUTE FUNCTION suppress_redundant_updates_trigger()",
                "ALTER TABLE orders RENAME TO base; CREATE VIEW orders AS SELECT * FROM base",
                "CREATE DOMAIN code AS text; ALTER TABLE orders ADD absent code"
            })
    void a_table_gets_plain_statements_from_a_change_on(String change) {
        execute(ORDERS);
        JdbcSinkTask task = start(worker, "insert");
        task.put(orders(0));
        execute(change);
        task.put(orders(ROWS));
        task.flush(Map.of());
        assertThat(statements("orders")).containsExactly("COPY " + ROWS, "VALUES " + ROWS);
    }

    @Test
    void an_interval_with_fields_is_read_as_a_parameter() {
        execute("CREATE TABLE orders (id bigint, item interval minute to second, amount int)");
        start(worker, "insert").put(records(0, ROWS, offset -> order(offset, offset, "1:30", 1)));
        assertThat(sink.texts("SELECT DISTINCT CAST(item AS text) FROM orders")).containsExactly("01:30:00");
    }

    @Test
    void a_partitioned_table_gets_copy_until_a_partition_is_foreign() {
        execute("CREATE TABLE orders (id bigint, item text, amount int, " + SENT_BY + ") PARTITION BY RANGE (id);"
                + " CREATE TABLE recent PARTITION OF orders FOR VALUES FROM (0) TO (MAXVALUE)");
        JdbcSinkTask task = start(worker, "insert");
        task.put(orders(0));
        execute("CREATE FOREIGN DATA WRAPPER nothing; CREATE SERVER archive FOREIGN DATA WRAPPER nothing;"
                + " CREATE FOREIGN TABLE old PARTITION OF orders FOR VALUES FROM (MINVALUE) TO (0) SERVER archive");
        task.put(orders(ROWS));
        task.flush(Map.of());
        assertThat(statements("recent")).containsExactly("COPY " + ROWS, "VALUES " + ROWS);
    }

    /** The user may not name the type, which the cast of an array does. */
    @Test
    void a_table_that_refuses_a_bulk_statement_gets_plain_ones() {
        execute("CREATE SCHEMA hidden; CREATE TYPE hidden.tool AS ENUM ('axe');"
                + ORDERS.replace("item text", "item hidden.tool")
                + "; DROP ROLE IF EXISTS loader; CREATE ROLE loader LOGIN; GRANT ALL ON orders TO loader");
        start(
                        worker,
                        "upsert",
                        "connection.url",
                        sink.url.replace("user=postgres", "user=loader"),
                        "exactly.once",
                        "false")
                .put(orders(0));
        assertThat(statements("orders")).containsExactly("VALUES " + ROWS);
    }

    @Test
    void changes_of_one_key_keep_their_order() {
        execute(ORDERS);
        List<SinkRecord> records = records(0, 3 * ROWS, offset -> {
            long id = offset < ROWS ? offset : offset % ROWS / 2 + (offset < 2 * ROWS ? 0 : 100);
            SinkRecord order = order(offset, id, "axe", (int) offset);
            return offset / ROWS == 1
                    ? Worker.record(offset, Schema.INT64_SCHEMA, id, null, null)
                    : Worker.record(offset, Schema.INT64_SCHEMA, id, order.valueSchema(), order.value());
        });

        start(worker, "upsert", "pk.mode", "record_key", "delete.enabled", "true")
                .put(records);

        assertThat(sink.texts("SELECT id, amount, sent_by FROM orders ORDER BY id"))
                .isEqualTo(LongStream.range(100, ROWS)
                        .mapToObj(id -> id + " " + (id < 250 ? 2 * ROWS + 2 * (id - 100) + 1 : id) + " unnest")
                        .toList());
    }

    /** The session is ended while its commit waits for a deferred key. */
    @Test
    void a_kill_between_copy_and_commit_leaves_neither_rows_nor_offsets() throws Exception {
        execute(ORDERS.replace("PRIMARY KEY", "PRIMARY KEY DEFERRABLE INITIALLY DEFERRED"));
        JdbcSinkTask task = start(worker, "insert", "connection.url", sink.url + "&options=-c%20lock_timeout=60000");
        try (Handle other = Jdbi.open(sink.url)) {
            other.begin().execute("INSERT INTO orders (id) VALUES (7)");
            CompletableFuture<Void> put = CompletableFuture.runAsync(() -> task.put(orders(0)));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !sink.rows("SELECT pg_terminate_backend(pid)"
                                    + " FROM pg_stat_activity WHERE query = 'COMMIT' AND wait_event_type = 'Lock'")
                            .isEmpty());
            assertThatThrownBy(put::get).hasCauseInstanceOf(RetriableException.class);
            other.rollback();
        }
        assertThat(sink.rows("SELECT id FROM orders UNION SELECT next_offset FROM millrace_sink_offsets"))
                .isEmpty();

        task.put(orders(0));
        task.flush(Map.of());
        assertThat(statements("orders")).containsExactly("COPY " + ROWS);
    }

    @Test
    void a_worker_that_is_lost_in_a_copy_does_not_block_its_successor() throws SQLException {
        execute(ORDERS);
        JdbcSinkTask successor = start(
                worker,
                "insert",
                "connection.url",
                TestDatabase.POSTGRESQL.impatient(sink.url),
                "exactly.once.idle.timeout.ms",
                "500",
                "max.retries",
                "1000");
        Connection lost = DriverManager.getConnection(sink.url);
        try {
            lost.setAutoCommit(false);
            lost.createStatement().execute("INSERT INTO millrace_sink_offsets VALUES ('warehouse', 'orders', 0, 1)");
            lost.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY orders FROM STDIN");

            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(RetriableException.class)
                    .untilAsserted(() -> successor.put(orders(0)));
        } finally {
            lost.abort(Runnable::run);
        }
        successor.flush(Map.of());
        assertThat(statements("orders")).containsExactly("COPY " + ROWS);
    }

    /** The notices are more than the sockets' buffers hold. */
    @Test
    void notices_do_not_block_a_copy() {
        execute("CREATE FUNCTION loud(item text) RETURNS boolean LANGUAGE plpgsql AS"
                + " 'BEGIN RAISE NOTICE ''%'', item; RETURN true; END';"
                + ORDERS.replace("item text", "item text CHECK (loud(item))"));
        String item = "x".repeat(100_000);
        start(worker, "insert").put(records(0, ROWS, offset -> order(offset, offset, item, 1)));
        assertThat(statements("orders")).containsExactly("COPY " + ROWS);
    }

    @Test
    void a_database_in_another_encoding_refuses_just_the_row_that_it_cannot_hold() {
        sink.database.execute("DROP DATABASE IF EXISTS latin WITH (FORCE)");
        sink.database.execute("CREATE DATABASE latin ENCODING LATIN1 TEMPLATE template0");
        String url = sink.url.replaceFirst("/test\\d+", "/latin");
        String item = "ß".repeat(999);
        try (Handle latin = Jdbi.open(url)) {
            latin.execute(ORDERS);
            start(worker, "insert", "connection.url", url)
                    .put(records(0, ROWS, offset -> order(offset, offset, offset == 0 ? "€" : item, 1)));

            assertThat(worker.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(0L);
            assertThat(latin.select("SELECT DISTINCT sent_by FROM orders WHERE item = ?", item)
                            .mapTo(String.class)
                            .list())
                    .contains("COPY");
            assertThat(latin.select("SELECT count(*) FROM orders WHERE item = ?", item)
                            .mapTo(int.class)
                            .one())
                    .isEqualTo(ROWS - 1);
        }
    }

    @Test
    void a_copy_has_no_more_rows_than_the_batch_size() {
        execute("CREATE TABLE orders (id bigint, item text, amount int)");
        start(worker, "insert", "batch.size", "100").put(orders(0));
        assertThat(sink.texts("SELECT count(*) FROM orders GROUP BY CAST(cmin AS text)"))
                .containsExactly("100", "100", "100");
    }
}
