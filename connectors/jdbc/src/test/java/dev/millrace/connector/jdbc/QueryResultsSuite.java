package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.type.LogicalType;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of queries, whose keys may be null. */
abstract class QueryResultsSuite {

    static final Schema TEXT = Schema.OPTIONAL_STRING_SCHEMA;
    static final Schema NUMBER = Schema.OPTIONAL_INT32_SCHEMA;

    final TestSink sink;
    final Feed feed = new Feed(Worker.tolerant());

    QueryResultsSuite(String url) {
        this.sink = new TestSink(url);
    }

    @AfterEach
    void stop() {
        feed.close();
        sink.close();
    }

    private Map<String, String> settings() {
        return sink.settings(
                "pk.mode",
                "auto",
                "insert.mode",
                "upsert",
                "delete.enabled",
                "true",
                "auto.evolve",
                "true",
                "table.description",
                "true");
    }

    void run() {
        feed.start(1, settings()).drain().flush();
    }

    /** Does the steps of a recomputation. */
    void beginAgain() {
        feed.recreateTopics();
        sink.database.execute("DELETE FROM sums");
        new JdbcSinkConnector().alterOffsets(settings(), Collections.singletonMap(new TopicPartition("sums", 0), null));
    }

    /** Sends a row with the columns k0, k1, … and n, or without a count its tombstone. */
    void send(String topic, List<Schema> types, Integer count, Object... groups) throws ValueException {
        SchemaBuilder keys = SchemaBuilder.struct().name(ResultKey.NAME);
        SchemaBuilder rows = SchemaBuilder.struct();
        for (int i = 0; i < types.size(); i++) {
            rows.field("k" + i, types.get(i));
            if (i < groups.length) {
                keys.field("k" + i, types.get(i));
            }
        }
        var key = new Struct(keys.build());
        var row = new Struct(rows.field("n", NUMBER).build()).put("n", count);
        for (Field field : keys.fields()) {
            key.put(field, ConnectValues.toConnect(field.schema(), groups[field.index()]));
            row.put(field.name(), key.get(field));
        }
        feed.append(topic, key, count == null ? null : row);
    }

    @Test
    void rows_equal_the_last_change_of_each_group_across_restarts() throws Exception {
        var random = new Random(1);
        List<String> texts = Arrays.asList(null, "", "a", "A", "a ", "ä");
        Map<String, Integer> expected = new HashMap<>();
        for (int change = 1; change <= 1200; change++) {
            String text = texts.get(random.nextInt(texts.size()));
            Integer number = random.nextInt(5) == 0 ? null : random.nextInt(60);
            Integer count = change > 400 && random.nextInt(4) == 0 ? null : change;
            send("sums", List.of(TEXT, NUMBER), count, text, number);
            expected.compute(text + " " + number, (group, old) -> count);
            if (change % 400 == 0) {
                run();
                assertThat(sink.texts("SELECT * FROM sums"))
                        .containsExactlyInAnyOrderElementsOf(expected.entrySet().stream()
                                .map(row -> row.getKey() + " " + row.getValue())
                                .toList());
            }
        }
        assertThat(indexes()).hasSize(1);
    }

    @Test
    void keys_of_each_type_are_updated_and_deleted() throws ValueException {
        Map<SchemaBuilder, List<?>> samples = new LinkedHashMap<>();
        samples.put(SchemaBuilder.bool(), List.of(true, false));
        samples.put(SchemaBuilder.int64(), List.of(Long.MAX_VALUE, Long.MAX_VALUE - 1));
        samples.put(SchemaBuilder.float32(), List.of(9.8f, 0.1f));
        samples.put(SchemaBuilder.float64(), List.of(9.8, 0.1));
        samples.put(SchemaBuilder.string(), List.of("x".repeat(9000), "x".repeat(9001)));
        samples.put(SchemaBuilder.bytes(), List.of(new byte[0], new byte[1]));
        samples.put(Decimal.builder(2), List.of("1.50", "0"));
        samples.put(SchemaBuilder.array(TEXT), List.of(List.of("a", "b"), List.of("A", "b")));
        samples.put(
                ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL),
                List.of("0.12345678901234567891", "0.12345678901234567892"));
        samples.put(ConnectTypes.builder(LogicalType.DATE), List.of("2024-02-29", "1970-01-01"));
        samples.put(ConnectTypes.builder(LogicalType.MICRO_TIME), List.of("10:00:00.000001", "10:00:00"));
        samples.put(ConnectTypes.builder(LogicalType.ZONED_TIME), List.of("10:00:00+01:00", "10:00:00Z"));
        samples.put(ConnectTypes.builder(LogicalType.MICRO_DURATION), List.of("PT1H", "PT0.000001S"));
        samples.put(ConnectTypes.builder(LogicalType.NANO_DURATION), List.of("PT2500H", "PT-25H-0.5S"));
        samples.put(
                ConnectTypes.builder(LogicalType.UUID), List.of(new UUID(1, 2).toString(), new UUID(1, 3).toString()));
        for (LogicalType type : List.of(LogicalType.ZONED_TIMESTAMP, LogicalType.LOCAL_MICRO_TIMESTAMP)) {
            samples.put(ConnectTypes.builder(type), List.of("2024-03-01T10:00:00.000001Z", "2024-03-01T10:00:00Z"));
        }
        List<SchemaBuilder> types = List.copyOf(samples.keySet());
        for (int round = 0; round < 2; round++) {
            for (SchemaBuilder type : types) {
                List<Schema> key = List.of(type.optional().build(), NUMBER);
                String topic = "t" + types.indexOf(type);
                for (Integer second : Arrays.asList(7, null)) {
                    send(topic, key, round, null, second);
                    send(topic, key, 10 + round, samples.get(type).get(0), second);
                    send(topic, key, round == 0 ? 20 : null, samples.get(type).get(1), second);
                }
            }
            run();
        }

        assertThat(feed.worker.reasons).isEmpty();
        assertThat(types)
                .allSatisfy(type -> assertThat(sink.texts("SELECT n FROM t" + types.indexOf(type) + " ORDER BY n"))
                        .as("%s", samples.get(type).get(0))
                        .containsExactly("1", "1", "11", "11"));
    }

    @Test
    void a_prepared_primary_key_refuses_only_the_null_group() throws Exception {
        sink.database.execute("CREATE TABLE sums (k0 INTEGER PRIMARY KEY, n INT)");
        for (Integer group : Arrays.asList(1, null, 2)) {
            send("sums", List.of(NUMBER), 5, group);
            send("sums", List.of(NUMBER), Objects.equals(group, 1) ? 6 : null, group);
        }
        run();

        assertThat(sink.texts("SELECT * FROM sums")).containsExactly("1 6");
        assertThat(feed.worker.reasons).singleElement().asString().contains("make that a unique key, or use coalesce");
    }

    @Test
    void an_update_keeps_the_other_columns_of_a_prepared_table() throws Exception {
        sink.database.execute("CREATE TABLE sums (k0 VARCHAR(9), n INT, mine INT)");
        sink.database.execute("INSERT INTO sums VALUES (NULL, 0, 8), ('a', 0, 9)");
        for (String group : Arrays.asList(null, "a", "A")) {
            send("sums", List.of(TEXT), 1, group);
        }
        run();

        assertThat(sink.texts("SELECT * FROM sums")).containsExactlyInAnyOrder("null 1 8", "a 1 9", "A 1 null");
        assertThat(indexes()).isEmpty();
    }

    @Test
    void an_emptied_table_is_filled_again_and_a_lost_index_is_made_again() throws Exception {
        send("sums", List.of(NUMBER), 5, 1);
        run();
        sink.database.execute("DELETE FROM sums");
        run();
        Map<String, Set<String>> made = indexes();
        Dialect dialect = Dialects.of(sink.url);
        sink.database.execute("DROP INDEX "
                + dialect.quote(made.keySet().iterator().next()) + (dialect.schemasAreCatalogs() ? " ON sums" : ""));
        send("sums", List.of(NUMBER), 6, 2);
        run();

        assertThat(sink.texts("SELECT * FROM sums")).containsExactlyInAnyOrder("1 5", "2 6");
        assertThat(indexes())
                .isEqualTo(made)
                .allSatisfy((name, unique) -> assertThat(unique).hasSize(1));
    }

    @Test
    void a_table_that_begins_again_with_other_types_keeps_the_users_index_and_view() throws Exception {
        send("sums", List.of(TEXT, NUMBER), 1, "a", 5);
        run();
        sink.database.execute("CREATE INDEX mine ON sums (k1)");
        sink.database.execute("CREATE VIEW counts AS SELECT n FROM sums");
        Set<String> before = indexes().keySet();

        beginAgain();
        for (int count : List.of(2, 3)) {
            send("sums", List.of(NUMBER, Decimal.builder(2).optional().build()), count, 7, "5.25");
        }
        run();

        assertThat(sink.texts("SELECT k0, k1 FROM sums")).containsExactly("7 5.25");
        assertThat(sink.database
                        .select("SELECT k0 FROM sums")
                        .map((row, context) -> row.getObject(1))
                        .one())
                .isEqualTo(7);
        assertThat(sink.texts("SELECT n FROM counts")).containsExactly("3");
        assertThat(indexes().keySet()).hasSameSizeAs(before).anyMatch("mine"::equalsIgnoreCase);
    }

    /** Adds or removes a row of a result without a key. */
    private void sendWithId(boolean adds, String mail, int n) {
        Struct row = Feed.struct("mail", mail, "shop", 1, "n", n);
        Headers headers = new ConnectHeaders().addString(Mirror.ROW_ID, "sums");
        feed.append("sums", mail + n + "-1", adds ? row : null, adds ? headers : headers.addStruct(Mirror.ROW, row));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"mail|''", "mail,shop|''", "mail|mail", "|mail", "|shop,mail"})
    void the_key_of_the_table_or_the_settings_replaces_the_ids_of_rows(String primaryKey, String declared) {
        if (primaryKey != null) {
            sink.database.execute(
                    "CREATE TABLE sums (mail VARCHAR(9), shop INT, n INT, PRIMARY KEY (" + primaryKey + "))");
        }
        List.of("changed", "taken", "gone").forEach(mail -> sendWithId(true, mail, 1));
        sendWithId(false, "changed", 1);
        sendWithId(true, "changed", 2);
        sendWithId(true, "taken", 3);
        sendWithId(false, "taken", 1);
        sendWithId(false, "gone", 1);
        feed.append("sums", "of-a-filtered-row-1", null, new ConnectHeaders().addString(Mirror.ROW_ID, "sums"));
        Map<String, String> settings = settings();
        settings.put("pk.fields", declared);

        feed.start(1, settings).drain().flush();

        assertThat(feed.worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT * FROM sums")).containsExactlyInAnyOrder("changed 1 2", "taken 1 3");
    }

    @Test
    void an_update_by_a_declared_key_keeps_the_other_columns_and_only_a_duplicate_gets_a_warning() {
        sink.database.execute("CREATE TABLE sums (mail VARCHAR(9) PRIMARY KEY, shop REAL, n DECIMAL(4, 2), own INT)"
                + (sink.url.startsWith("jdbc:sqlite:") ? " WITHOUT ROWID" : ""));
        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            List.of("changed", "gone").forEach(mail -> sendWithId(true, mail, 1));
            run();
            sink.database.execute("UPDATE sums SET own = 7");
            List.of("changed", "gone").forEach(mail -> sendWithId(false, mail, 1));
            sendWithId(true, "changed", 2);
            run();

            assertThat(sink.texts("SELECT mail, own FROM sums")).containsExactly("changed 7");
            assertThat(sink.texts("SELECT mail FROM sums WHERE n = 2")).hasSize(1);
            assertThat(warnings.lines()).isEmpty();

            sendWithId(true, "changed", 3);
            run();

            assertThat(warnings.lines()).singleElement().asString().contains("has replaced another");
        }
    }

    @Test
    void the_check_refuses_a_declared_key_for_several_partitions() {
        sink.database.execute("CREATE TABLE sums (mail VARCHAR(9) PRIMARY KEY)");
        var table = new SinkRecord(
                "sums", 1, Schema.STRING_SCHEMA, null, Feed.struct("mail", "").schema(), null, 0);
        table.headers().addString(Mirror.ROW_ID, "sums");
        Map<String, String> settings = settings();
        settings.put("connection.validate", "true");

        assertThat(new JdbcSinkConnector().check(settings, List.of(new Table(table))))
                .singleElement()
                .asString()
                .contains("several partitions");
    }

    @Test
    void the_id_of_a_row_leaves_a_field_with_its_name_alone() {
        feed.append(
                "sums", "id-1", Feed.struct("record_key", "a"), new ConnectHeaders().addString(Mirror.ROW_ID, "sums"));
        run();

        assertThat(sink.texts("SELECT record_record_key, record_key FROM sums")).containsExactly("id-1 a");
    }

    @Test
    void a_key_does_not_replace_another_value_of_its_declared_column() {
        feed.addWithKey("sums", "a", "mail", "a").addWithKey("sums", "7", "mail", "b");
        Map<String, String> settings = settings();
        settings.put("pk.fields", "mail");

        feed.start(1, settings).drain().flush();

        assertThat(sink.texts("SELECT * FROM sums")).containsExactly("a");
        assertThat(feed.worker.reasons).singleElement().asString().contains("another in its value");
    }

    private Map<String, Set<String>> indexes() {
        return sink.catalog(catalog ->
                catalog.indexes(catalog.find(TableName.in(null, "sums")).name()));
    }
}
