package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.plain;
import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The sink's promises that hold on every database. */
abstract class SinkSuite {

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", INT64_SCHEMA)
            .field("item", OPTIONAL_STRING_SCHEMA)
            .field("amount", INT32_SCHEMA)
            .build();

    private static final String[] WATCHED = {
        "exactly.once",
        "true",
        "table.description",
        "true",
        "insert.mode",
        "upsert",
        "pk.mode",
        "record_value",
        "pk.fields",
        "id"
    };

    private final TestDatabase kind;
    final TestSink sink;
    final Worker tolerant = Worker.tolerant();

    SinkSuite(TestDatabase database) {
        kind = database;
        sink = TestSink.on(database);
    }

    @AfterEach
    void stop() {
        sink.close();
    }

    static SinkRecord order(long offset, long id, String item, int amount) {
        Struct value = new Struct(ORDER).put("id", id).put("item", item).put("amount", amount);
        return Worker.record(offset, INT64_SCHEMA, id, ORDER, value);
    }

    private static SinkRecord order(long offset) {
        return order(offset, offset, "axe", 1);
    }

    private List<String> orders() {
        return sink.texts("SELECT id, item, amount FROM orders ORDER BY id, amount");
    }

    @Test
    void inserts_a_row_for_each_record() {
        sink.start(tolerant).put(List.of(order(0, 1, "axe 😀", 2), order(1, 2, null, 3)));
        assertThat(orders()).containsExactly("1 axe 😀 2", "2 null 3");
    }

    @Test
    void tells_its_worker_the_rows_and_its_readers_the_freshness() {
        for (long id = 0; id < 2; id++) {
            tolerant.figures.setFreshness(Map.of("orders", 1_700_000_000_900L + 1_000 * id));
            JdbcSinkTask task = sink.start(
                    tolerant, "exactly.once", "true", "freshness.enable", "true", "table.description", "true");
            task.put(List.of(order(id)));
            task.flush(Map.of());
            task.stop();
        }

        assertThat(tolerant.figures.rows()).isEqualTo(Map.of("orders", 2L));

        assertThat(sink.texts("SELECT lower(table_name), as_of FROM millrace_freshness"))
                .singleElement()
                .asString()
                .endsWith("orders 1700000001");
    }

    private void stepTo(JdbcSinkTask task, Map<String, String> position, long... ids) {
        tolerant.logPositions = Map.of("orders", position);
        List<SinkRecord> records = LongStream.of(ids).mapToObj(SinkSuite::order).toList();
        assertThat(new TestStep(records, 0).deliver(tolerant, task, () -> {})).isTrue();
        tolerant.step = null;
    }

    private String position() {
        return sink.texts("SELECT source_position FROM millrace_freshness").getFirst();
    }

    @Test
    void writes_the_sources_position_with_the_rows_of_a_step() {
        writeFreshness("sink", Set.of());
        sink.database.execute(
                "ALTER TABLE millrace_freshness DROP COLUMN source_position"); // As an earlier release has made it.
        tolerant.logPositions = Map.of("orders", Map.of("shop", "0/1"));
        JdbcSinkTask task = sink.start(
                tolerant,
                "name",
                "sink",
                "exactly.once",
                "true",
                "freshness.enable",
                "true",
                "table.description",
                "true");
        task.put(List.of(order(1)));
        task.flush(Map.of());
        assertThat(position()).isEqualTo("0/1");

        stepTo(task, Map.of("shop", "0/2"), 2);
        assertThat(position()).isEqualTo("0/2");
        stepTo(task, new TreeMap<>(Map.of("shop", "0/3", "crm", "0-1-7")), 3, 4, 5);
        assertThat(position()).isEqualTo("crm=0-1-7 shop=0/3");
        stepTo(task, Map.of(), 6);
        assertThat(position()).isEqualTo("null");

        sink.database.execute("DROP TABLE millrace_freshness");
        stepTo(task, Map.of("shop", "0/4"), 7);
        assertThat(orders()).hasSize(8);
    }

    /** Starts a task whose worker watches its tables, and has it write some orders and look at their table. */
    JdbcSinkTask watch(long... ids) {
        tolerant.figures.setFreshness(Map.of());
        JdbcSinkTask task = sink.start(tolerant, WATCHED);
        task.put(LongStream.of(ids).mapToObj(SinkSuite::order).toList());
        task.flush(Map.of());
        return task;
    }

    /** Returns the warnings of a sink that starts after a statement in its target. */
    List<String> warningsAfterPause(String... statements) {
        tolerant.stepped = Set.of("orders");
        watch(0, 1, 2).stop();
        List.of(statements).forEach(sink.database::execute);
        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            watch(3).stop();
            watch(4).stop();
            return warnings.lines();
        }
    }

    @Test
    void doubts_a_table_once_whose_column_was_replaced_while_it_was_stopped() {
        assertThat(warningsAfterPause(
                        "ALTER TABLE orders DROP COLUMN amount", "ALTER TABLE orders ADD COLUMN amount BIGINT"))
                .singleElement()
                .asString()
                .contains("was truncated, replaced or altered in the target");
    }

    @Test
    void doubts_a_table_that_is_altered_just_after_the_sink_has_made_it() {
        tolerant.stepped = Set.of("orders");
        JdbcSinkTask task = sink.start(tolerant, WATCHED);
        task.put(List.of(order(0)));
        task.stop();
        sink.database.execute("ALTER TABLE orders DROP COLUMN amount");
        sink.database.execute("ALTER TABLE orders ADD COLUMN amount BIGINT");

        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            watch(1);
            assertThat(warnings.lines()).singleElement().asString().contains("altered in the target");
        }
    }

    @Test
    void does_not_doubt_a_table_for_a_further_column_or_index() {
        assertThat(warningsAfterPause("ALTER TABLE orders ADD COLUMN own INT", "CREATE INDEX by_own ON orders (own)"))
                .isEmpty();
    }

    private List<String> warningsAfterDelete() {
        JdbcSinkTask task = watch(0, 1, 2, 3);
        sink.database.execute("DELETE FROM orders WHERE id < 3");
        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            task.put(List.of(order(4)));
            await().until(() -> {
                task.flush(Map.of());
                return tolerant.figures.rows().get("orders") == 2;
            });
            return warnings.lines();
        }
    }

    @Test
    void doubts_a_mirrored_table_that_loses_more_rows_than_it_gets_records() {
        tolerant.stepped = Set.of("orders");
        assertThat(warningsAfterDelete()).singleElement().asString().contains("has lost rows in the target");
    }

    @Test
    void lets_users_delete_the_old_rows_of_other_tables() {
        assertThat(warningsAfterDelete()).isEmpty();
    }

    private void writeFreshness(String name, Set<String> existing) {
        tolerant.figures.setFreshness(Map.of("orders", 1_000L));
        tolerant.figures.setConnectors(existing);
        JdbcSinkTask task = sink.start(
                tolerant,
                "name",
                name,
                "exactly.once",
                "true",
                "freshness.enable",
                "true",
                "table.description",
                "true");
        task.put(List.of(order(0)));
        task.flush(Map.of());
        task.stop();
    }

    @Test
    void takes_over_the_freshness_of_a_deleted_sink_of_its_own_cluster_only() {
        tolerant.topicId = "elsewhere";
        writeFreshness("foreign", Set.of("foreign"));
        tolerant.topicId = "here";
        writeFreshness("deleted", Set.of("deleted"));
        writeFreshness("beside", Set.of("deleted", "beside"));
        writeFreshness("renamed", Set.of("beside", "renamed"));

        assertThat(sink.texts("SELECT connector FROM millrace_freshness ORDER BY 1"))
                .containsExactly("beside", "foreign", "renamed");
    }

    @Test
    void writes_the_freshness_at_the_end_of_a_run_without_a_task() {
        String[] settings = {"exactly.once", "true", "freshness.enable", "true", "table.description", "true"};
        JdbcSinkTask task = sink.start(tolerant, settings);
        task.put(List.of(order(0)));
        task.flush(Map.of());
        task.stop();

        new JdbcSinkConnector().writeFreshness(sink.settings(settings), Map.of("orders", 7_000L), Set.of());

        assertThat(sink.texts("SELECT as_of FROM millrace_freshness")).containsExactly("7");
    }

    @Test
    void upserts_in_the_order_of_the_records() {
        sink.start(tolerant, "insert.mode", "upsert", "pk.mode", "record_value", "pk.fields", "id")
                .put(List.of(
                        order(0, 1, "axe", 2), order(1, 2, "saw", 1), order(2, 1, "axe", 5), order(3, 1, "oak", 4)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(orders()).containsExactly("1 oak 4", "2 saw 1");
    }

    @Test
    void upserts_rows_that_are_nothing_but_a_key() {
        JdbcSinkTask task = sink.start(tolerant, "insert.mode", "upsert", "pk.mode", "record_value");
        task.put(List.of(record(0, "id", INT64_SCHEMA, 1L), record(1, "id", INT64_SCHEMA, 1L)));
        task.put(List.of(record(2, "id", INT64_SCHEMA, 1L)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT id FROM orders")).containsExactly("1");
    }

    @Test
    void keeps_keys_apart_that_differ_in_case() {
        sink.start(tolerant, "insert.mode", "upsert", "pk.mode", "record_value", "pk.fields", "code")
                .put(List.of(
                        record(0, "code", STRING_SCHEMA, "a"),
                        record(1, "code", STRING_SCHEMA, "A"),
                        record(2, "code", STRING_SCHEMA, "ä")));
        assertThat(sink.texts("SELECT COUNT(*) FROM orders")).containsExactly("3");
    }

    @Test
    void updates_only_rows_that_are_there() {
        sink.start(tolerant).put(List.of(order(0, 1, "axe", 1)));
        sink.start(
                        Worker.strict(),
                        "name",
                        "updates",
                        "insert.mode",
                        "update",
                        "pk.mode",
                        "record_value",
                        "pk.fields",
                        "id")
                .put(List.of(order(0, 1, "saw", 9), order(1, 2, "oak", 1)));
        assertThat(orders()).containsExactly("1 saw 9");
    }

    @Test
    void deletes_the_row_of_a_record_without_a_value() {
        sink.start(
                        tolerant,
                        "insert.mode",
                        "upsert",
                        "pk.mode",
                        "record_key",
                        "pk.fields",
                        "id",
                        "delete.enabled",
                        "true")
                .put(List.of(
                        order(0, 1, "axe", 2),
                        order(1, 2, "saw", 1),
                        Worker.record(2, INT64_SCHEMA, 1L, null, null),
                        order(3, 3, "oak", 1),
                        Worker.record(4, INT64_SCHEMA, 3L, null, null),
                        order(5, 3, "elm", 1)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(orders()).containsExactly("2 saw 1", "3 elm 1");
    }

    @Test
    void creates_names_that_need_quotes() {
        String name = "it's a \"group\" `ä` 100%_?";
        sink.start(tolerant, "quote.sql.identifiers", "always", "table.name.format", name)
                .put(List.of(record(0, name, STRING_SCHEMA, "a"), record(1, name, STRING_SCHEMA, "b")));
        assertThat(tolerant.reasons).isEmpty();
        sink.start(Worker.strict(), "quote.sql.identifiers", "always", "table.name.format", name)
                .put(List.of(record(2, name, STRING_SCHEMA, "c")));
    }

    @Test
    void finds_table_and_columns_in_another_case() {
        sink.database.execute("CREATE TABLE ORDERS (ID BIGINT, Item VARCHAR(9), amount INT)");
        sink.start(tolerant, "auto.create", "false", "table.name.format", "Orders")
                .put(List.of(order(0, 1, "axe", 2)));
        assertThat(sink.texts("SELECT ID, Item, amount FROM ORDERS")).containsExactly("1 axe 2");
    }

    @Test
    void adds_columns_and_fills_them_with_defaults() {
        JdbcSinkTask task = sink.start(tolerant, "auto.evolve", "true");
        task.put(List.of(record(0, "id", INT64_SCHEMA, 0L)));
        task.put(List.of(
                record(
                        1,
                        "id",
                        INT64_SCHEMA,
                        1L,
                        "state",
                        SchemaBuilder.string().defaultValue("it's \\new").build(),
                        "sent",
                        "boxes",
                        SchemaBuilder.int32().defaultValue(1).build(),
                        7,
                        "note",
                        OPTIONAL_STRING_SCHEMA,
                        "hi"),
                record(2, "id", INT64_SCHEMA, 2L)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT id, state, boxes, note FROM orders ORDER BY id"))
                .containsExactly("0 it's \\new 1 null", "1 sent 7 hi", "2 it's \\new 1 null");
    }

    @Test
    void takes_the_types_of_records_without_a_schema_from_the_table() {
        sink.database.execute("CREATE TABLE orders (id BIGINT, price DECIMAL(10, 2), placed TIMESTAMP)");
        sink.start(tolerant).put(List.of(plain(0, Map.of("id", 7, "price", "1.50", "placed", 1_498_867_200_000L))));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT id, price FROM orders"))
                .singleElement()
                .satisfies(row -> assertThat(row).startsWith("7 1.5"));
    }

    @Test
    void sets_one_bad_record_of_a_large_batch_aside() {
        sink.database.execute("CREATE TABLE orders (id BIGINT PRIMARY KEY, item VARCHAR(9), amount INT NOT NULL)");
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            records.add(order(i, i == 2222 ? 4 : i, "axe", i));
        }
        sink.start(tolerant).put(records);
        assertThat(tolerant.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(2222L);
        assertThat(tolerant.reasons.get(0))
                .startsWith("topic orders partition 0 offset 2222: ")
                .doesNotContain("\n", "INSERT INTO", "axe", "2222)");
        assertThat(sink.texts("SELECT COUNT(*), SUM(amount) FROM orders"))
                .containsExactly("2999 " + (3000 * 2999 / 2 - 2222));
    }

    @Test
    void fails_at_a_bad_record_after_writing_those_before_it() {
        sink.database.execute("CREATE TABLE orders (id BIGINT PRIMARY KEY, item VARCHAR(9), amount INT)");
        assertThatThrownBy(() ->
                        sink.start(Worker.strict()).put(List.of(order(0), order(1), order(2, 1, "again", 1), order(3))))
                .isInstanceOf(ConnectException.class)
                .isNotInstanceOf(RetriableException.class)
                .hasMessageStartingWith("topic orders partition 0 offset 2: ")
                .message()
                .doesNotContain("again");
        assertThat(orders()).containsExactly("0 axe 1", "1 axe 1");
    }

    @Test
    void writes_each_record_once_when_batches_are_delivered_again() {
        JdbcSinkTask first = sink.start(Worker.strict());
        first.put(List.of(order(0), order(1)));
        first.put(List.of(order(1), order(2)));
        Worker next = Worker.strict();
        JdbcSinkTask second = sink.start(next);
        assertThat(next.rewinds).containsEntry(TestSink.PARTITION, 3L);
        second.put(List.of(order(3)));
        first.put(List.of(order(3), order(4)));
        assertThat(orders()).hasSize(5);
    }

    @Test
    void asks_to_try_again_while_a_lock_is_held() {
        JdbcSinkTask task = sink.start(
                tolerant, "connection.url", kind.impatient(sink.url), "exactly.once.table", "millrace_sink_offsets");
        task.put(List.of(order(0)));
        sink.database.begin();
        sink.database.execute("UPDATE millrace_sink_offsets SET next_offset = next_offset + 1");
        assertThatThrownBy(() -> task.put(List.of(order(1))))
                .isInstanceOf(RetriableException.class)
                .extracting(error -> Problem.from(error).code())
                .isEqualTo(Code.STALLED);
        sink.database.rollback();
        task.put(List.of(order(1)));
        assertThat(orders()).hasSize(2);
        assertThat(tolerant.setAside).isEmpty();
    }

    @Test
    void lets_many_tasks_create_their_tables_at_once() throws Exception {
        int tasks = 4;
        CountDownLatch ready = new CountDownLatch(tasks);
        ExecutorService threads = Executors.newFixedThreadPool(tasks);
        List<Future<?>> results = new ArrayList<>();
        for (int i = 0; i < tasks; i++) {
            TopicPartition partition = new TopicPartition("orders", i);
            results.add(threads.submit(() -> {
                ready.countDown();
                ready.await();
                JdbcSinkTask task = Worker.strict().start(sink.settings("auto.evolve", "true"), partition);
                put(task, List.of(moved(order(0), partition)));
                put(
                        task,
                        List.of(moved(
                                record(
                                        1,
                                        "id",
                                        INT64_SCHEMA,
                                        1L,
                                        "note",
                                        OPTIONAL_STRING_SCHEMA,
                                        "a",
                                        "amount",
                                        INT32_SCHEMA,
                                        1),
                                partition)));
                task.stop();
                return null;
            }));
        }
        for (Future<?> result : results) {
            result.get();
        }
        threads.shutdown();
        assertThat(sink.texts("SELECT COUNT(*), COUNT(note) FROM orders")).containsExactly(2 * tasks + " " + tasks);
    }

    /** As a worker does. */
    private static void put(JdbcSinkTask task, Collection<SinkRecord> records) {
        for (int attempt = 0; ; attempt++) {
            try {
                task.put(records);
                return;
            } catch (RetriableException e) {
                if (attempt == 20) {
                    throw e;
                }
            }
        }
    }

    private static SinkRecord moved(SinkRecord record, TopicPartition to) {
        return new SinkRecord(
                to.topic(),
                to.partition(),
                null,
                null,
                record.valueSchema(),
                record.value(),
                record.originalKafkaOffset());
    }

    @Test
    void stores_text_that_stands_for_values() {
        sink.database.execute(
                "CREATE TABLE orders (id BIGINT, price DECIMAL(10, 2), placed TIMESTAMP, shipped DATE, weight DOUBLE PRECISION)");
        sink.start(tolerant)
                .put(List.of(record(
                        0,
                        "id",
                        STRING_SCHEMA,
                        "7",
                        "price",
                        STRING_SCHEMA,
                        "1.50",
                        "placed",
                        STRING_SCHEMA,
                        "2024-02-29T10:30:00Z",
                        "shipped",
                        STRING_SCHEMA,
                        "2024-02-29",
                        "weight",
                        STRING_SCHEMA,
                        "0.5")));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT id, price * 2, shipped, weight FROM orders"))
                .first()
                .asString()
                .matches("7 3(.0+)? 2024-02-29 0.5");
        assertThat(sink.texts("SELECT placed FROM orders")).first().asString().startsWith("2024-02-29 10:30:00");
    }

    @Test
    void refuses_text_that_is_no_number() {
        sink.database.execute("CREATE TABLE orders (id BIGINT, price DECIMAL(10, 2))");
        sink.start(tolerant)
                .put(List.of(record(0, "id", STRING_SCHEMA, "seven"), record(1, "price", STRING_SCHEMA, "2.505")));
        assertThat(tolerant.reasons.get(0))
                .matches("(?i).*column 'id' of table \\S*orders is no number")
                .doesNotContain("seven");
        assertThat(tolerant.reasons.get(1)).contains("has more than the 2 digits after the decimal point");
    }

    @Test
    void keeps_decimals_as_numbers_and_moments_with_their_microseconds() {
        sink.start(tolerant, "db.timezone", "Europe/Berlin")
                .put(List.of(record(
                        0,
                        "price",
                        Decimal.schema(2),
                        new BigDecimal("1234567890.25"),
                        "placed",
                        Timestamp.SCHEMA,
                        new Date(1_498_867_200_123L),
                        "exact",
                        SchemaBuilder.int64()
                                .name("io.debezium.time.MicroTimestamp")
                                .build(),
                        1_498_867_200_123_456L)));
        assertThat(tolerant.reasons).isEmpty();
        assertThat(sink.texts("SELECT price + 1 FROM orders"))
                .first()
                .asString()
                .startsWith("1234567891.25");
        assertThat(sink.texts("SELECT placed, exact FROM orders").get(0))
                .startsWith("2017-07-01 02:00:00.123")
                .endsWith(" 2017-07-01 02:00:00.123456");
    }
}
