package dev.millrace.connector.jdbc;

import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.SinkTarget;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How each kind of target takes the changes of a mirror. */
abstract class MirrorSinkSuite {

    private final TestDatabase kind;
    private String sourceUrl;
    private int partitions = 1;
    private long nowMs;
    Copy copy;

    MirrorSinkSuite(TestDatabase kind) {
        this.kind = kind;
    }

    @BeforeEach
    void connect() {
        String options = kind == TestDatabase.H2 ? ";DATABASE_TO_LOWER=TRUE" : "";
        sourceUrl = kind.newDatabase() + options;
        copy = new Copy(sourceUrl, kind.newDatabase() + options);
    }

    @AfterEach
    void disconnect() {
        copy.close();
    }

    void target(String script) {
        Copy.execute(copy.to, script);
    }

    List<String> rows(String query) {
        return Copy.texts(copy.to, query);
    }

    private void put(String table, int id, int value) {
        copy.add(table, id, INT32_SCHEMA, value);
    }

    private void delete(String table, int id) {
        copy.add(table, INT32_SCHEMA, id, null, null, new ConnectHeaders().add(KeyColumn.header("id")));
    }

    private void delete(SinkRecord row, int equalRows) {
        var headers = new ConnectHeaders()
                .addString(Mirror.KEYLESS, "t")
                .add(Mirror.ROW, row.value(), row.valueSchema())
                .addInt(Mirror.EQUAL_ROWS, equalRows);
        copy.add("t", STRING_SCHEMA, "made up", null, null, headers);
    }

    void write() {
        copy.writeWhole(Worker.strict());
    }

    @Test
    void no_row_is_committed_before_a_growing_column_or_a_refused_row() {
        target("create table checked (id int primary key, v int check (v > 0))");
        put("t", 1, 1);
        write();
        put("t", 1, 2);
        copy.add("t", 2, INT64_SCHEMA, 5_000_000_000L);
        List.of(1, -2, 3).forEach(value -> put("checked", value, value));

        assertThatThrownBy(this::write)
                .isInstanceOf(RetriableException.class)
                .hasMessageContaining("topic checked partition 0 offset 1");
        assertThat(rows("select v from t union all select v from checked")).containsExactly("1");

        Worker tolerant = Worker.tolerant();
        copy.writeWhole(tolerant);
        assertThat(tolerant.setAside).hasSize(1);
        assertThat(rows("select v from t union all select v from checked"))
                .containsExactlyInAnyOrder("2", "5000000000", "1", "3");
    }

    @Test
    void a_transaction_with_many_refused_rows_is_one_commit() {
        target("create table t (id int primary key, v int check (v > 0))");
        IntStream.range(0, 30).forEach(id -> put("t", id, id % 2));
        Worker tolerant = Worker.tolerant();
        tolerant.onSetAside = () -> assertThat(rows("select v from t")).isEmpty();

        copy.writeWhole(tolerant);

        assertThat(tolerant.setAside).hasSize(15);
        assertThat(rows("select v from t")).hasSize(15);
    }

    @Test
    void without_a_position_a_row_keeps_its_last_version_that_the_table_takes() {
        target("create table t (id int primary key, v int check (v > 0))");
        List.of(1, 2, -3, -4).forEach(value -> put("t", 1, value));
        put("t", 2, 5);
        copy.add("t", 2, STRING_SCHEMA, "six");
        Worker tolerant = Worker.tolerant();

        copy.writeWhole(tolerant);

        assertThat(rows("select * from t order by id")).containsExactly("1 2", "2 5");
        assertThat(tolerant.setAside).hasSize(3);
    }

    @Test
    void a_row_that_is_deleted_by_a_wider_key_stays_deleted_beside_a_refused_row() {
        target("create table t (id bigint primary key, v int check (v > 0))");
        put("t", 1, 1);
        copy.add("t", INT64_SCHEMA, 1L, null, null, new ConnectHeaders().add(KeyColumn.header("id")));
        put("t", 2, -1);
        put("t", 3, 1);

        copy.writeWhole(Worker.tolerant());

        assertThat(rows("select id from t")).containsExactly("3");
    }

    @Test
    void a_refused_parent_is_set_aside_once_while_its_child_waits() {
        target("""
                create table parents (id int primary key, v int check (v > 0));
                create table children (id int primary key, v int, foreign key (v) references parents (id))
                """);
        put("children", 1, 1);
        put("parents", 1, -1);
        Worker tolerant = Worker.tolerant();

        copy.writeWhole(tolerant);

        assertThat(tolerant.setAside).extracting(SinkRecord::topic).containsExactly("parents");
    }

    @Test
    void a_new_key_in_a_first_load_fails_instead_of_losing_the_rows_of_another_topic() {
        assumeTrue(kind == TestDatabase.POSTGRESQL, "only it alters a table within a first load");
        copy.sink.put("table.name.format", "t");
        source("id int primary key, v int", "(1, 4), (2, 4)");
        SinkRecord row = copy.topics.get("t").getFirst();
        Struct other = new Struct(row.valueSchema()).put("id", 9).put("v", 9);
        copy.add("u", row.keySchema(), 9, row.valueSchema(), other, row.headers());
        rekey();
        List<SinkRecord> load = new ArrayList<>(copy.topics.get("t"));
        load.add(1, copy.topics.get("u").getFirst());
        Worker worker = Worker.strict();
        worker.mirrored = Set.of("t", "u");
        JdbcSinkTask task = worker.start(copy.sink, new TopicPartition("t", 0), new TopicPartition("u", 0));

        try {
            assertThatThrownBy(() -> new TestStep(load, 0).deliver(worker, task, () -> {}))
                    .hasMessageContaining("no primary key or unique constraint");
        } finally {
            task.stop();
        }

        assertThat(rows("select * from t")).isEmpty();
    }

    @Test
    void no_row_is_committed_before_a_record_that_makes_no_row() {
        target("create table t (id int primary key, v int)");
        put("t", 1, 1);
        copy.add("t", STRING_SCHEMA, null, null, null, new ConnectHeaders());

        assertThatThrownBy(this::write).hasMessageContaining("offset 1");
        assertThat(rows("select v from t")).isEmpty();
    }

    @Test
    void the_delete_of_a_key_that_the_table_cannot_hold_is_done() {
        target("create table t (id int primary key, v int)");
        put("t", 1, 1);
        copy.add("t", INT64_SCHEMA, 5_000_000_000L, null, null, new ConnectHeaders().add(KeyColumn.header("id")));
        copy.add("t", STRING_SCHEMA, "one", null, null, new ConnectHeaders().add(KeyColumn.header("id")));
        write();

        assertThat(rows("select * from t")).containsExactly("1 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_delete_of_a_key_that_only_the_database_refuses_leaves_its_transaction_whole(boolean isStep) {
        assumeTrue(kind == TestDatabase.POSTGRESQL || kind == TestDatabase.DUCKDB, "the database checks a uuid");
        target("create table t (id uuid primary key, written_by bigint default txid_current())");
        var schema = SchemaBuilder.struct().field("id", STRING_SCHEMA).build();
        for (String id : List.of(new UUID(1, 1).toString(), "abc", new UUID(2, 2).toString())) {
            Struct row = id.equals("abc") ? null : new Struct(schema).put("id", id);
            var headers = new ConnectHeaders().add(KeyColumn.header("id"));
            copy.add("t", STRING_SCHEMA, id, row == null ? null : schema, row, headers);
        }

        if (isStep) {
            step();
        } else {
            write();
        }

        assertThat(rows("select count(*), count(distinct written_by) from t")).containsExactly("2 1");
    }

    @Test
    void rows_are_updated_in_a_table_with_the_name_that_upserts_give_to_the_new_row() {
        for (int count : List.of(300, 200, 1)) {
            IntStream.range(0, count).forEach(id -> put("excluded", id, count));
            write();
        }
        delete("excluded", 299);
        write();

        assertThat(rows("select v, count(*) from excluded group by v order by v"))
                .containsExactly("1 1", "200 199", "300 99");
    }

    @Test
    void the_last_change_of_each_key_decides() {
        Random random = new Random(1);
        Map<Integer, String> expected = new HashMap<>();
        for (int i = 1; i <= 2_000; i++) {
            int id = random.nextInt(400);
            if (i > 1 && random.nextBoolean()) {
                delete("t", id);
                expected.remove(id);
            } else {
                put("t", id, i);
                expected.put(id, id + " " + i);
            }
            if (i % 1_000 == 0) {
                write();
                assertThat(rows("select * from t")).containsExactlyInAnyOrderElementsOf(expected.values());
            }
        }
    }

    @Test
    void a_parent_comes_before_its_children_and_goes_after_they_have_left() {
        assumeTrue(kind != TestDatabase.DUCKDB, "DuckDB has no ON DELETE CASCADE");
        if (kind == TestDatabase.SQLITE) {
            copy.sink.merge("connection.url", "?foreign_keys=true", String::concat);
        }
        target("""
                create table parents (id int primary key, v int);
                create table children (id int primary key, v int, note int, foreign key (v) references parents (id) on delete cascade);
                insert into parents values (1, 0);
                insert into children values (1, 1, 7);
                """);
        put("children", 1, 2);
        delete("parents", 1);
        put("parents", 2, 0);

        write();

        assertThat(rows("select * from children")).containsExactly("1 2 7");
        assertThat(rows("select id from parents")).containsExactly("2");
    }

    /** Gives the source's table other columns and rows, and reads them all. */
    void source(String columns, String values) {
        Copy.execute(
                copy.from,
                "drop table if exists t;\ncreate table t (" + columns + ");\n"
                        + (values.isEmpty() ? "" : "insert into t values " + values));
        read("t");
    }

    void read(String table) {
        try (Copy again = new Copy(sourceUrl, copy.sink.get("connection.url"))) {
            again.read()
                    .topics
                    .get(table)
                    .forEach(row ->
                            copy.add(table, row.keySchema(), row.key(), row.valueSchema(), row.value(), row.headers()));
            copy.sink.putAll(again.sink);
        }
    }

    @Test
    void a_retyped_column_is_made_again_and_its_former_values_stay_also_for_a_sink_that_lags() {
        source("id int primary key, v int not null default 9", "(1, 5)");
        write();
        source("id int primary key, v int not null default 9", "(1, 6)");
        source("id int primary key, v date not null", "(1, '2020-01-06'), (2, '2020-01-07')");
        source("id int primary key, v int", "(1, 7), (2, null), (3, 8)");

        write();
        write();

        assertThat(rows("select * from t order by id"))
                .containsExactly("1 6 2020-01-06 7", "2 null 2020-01-07 null", "3 null null 8");
        assertThat(rows("select v_old, v_old2, v from t where id = 1")).containsExactly("6 2020-01-06 7");
    }

    @Test
    void a_column_whose_new_type_holds_its_values_stays_in_its_place() {
        source("id int primary key, flag boolean, n int, small bigint", "(1, true, 5, 1)");
        source("id int primary key, flag int, n varchar(9), small int", "(1, 700, '05', 2)");

        write();

        assertThat(rows("select * from t")).containsExactly("1 700 05 2");
    }

    @Test
    void a_renamed_key_is_renamed() {
        source("id int primary key, v int", "(1, 5), (2, 6)");
        source("code int primary key, v int", "(1, 7), (2, 6)");

        write();

        assertThat(rows("select * from t order by code")).containsExactly("1 7", "2 6");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_update_of_a_parent_without_a_key_waits_while_a_cascade_would_take_its_children(boolean isStep) {
        assumeTrue(kind != TestDatabase.DUCKDB && kind != TestDatabase.SQLITE, "nothing cascades there by default");
        target("""
                create table t (code int unique, v int);
                create table children (code int, foreign key (code) references t (code) on delete cascade)
                """);
        source("code int, v int", "(1, 5)");
        write();
        target("insert into children values (1)");
        delete(copy.topics.get("t").get(0), 0);
        source("code int, v int", "(1, 6)");

        assertThatThrownBy(isStep ? this::step : this::write)
                .isInstanceOf(RetriableException.class)
                .hasMessageContaining("would cascade");
        assertThat(rows("select * from children")).containsExactly("1");

        target("drop table children");
        step();
        assertThat(rows("select * from t")).containsExactly("1 6");
    }

    @Test
    void a_delete_that_cascades_outside_a_step_asks_for_a_verification() {
        assumeTrue(kind != TestDatabase.DUCKDB && kind != TestDatabase.SQLITE, "nothing cascades there by default");
        target("""
   create table t (id int primary key, v int);
   create table children (id int, foreign key (id) references t (id) on delete cascade)
   """);
        put("t", 1, 1);
        write();
        target("insert into children values (1)");
        delete("t", 1);
        write();

        assertThat(copy.warnings.lines())
                .singleElement()
                .asString()
                .contains("cascades before the rest of its transaction");
    }

    @Test
    void a_column_that_someone_has_dropped_comes_again_with_a_request_for_verification() {
        assumeTrue(kind != TestDatabase.DUCKDB, "DuckDB alters no table that has an index");
        source("id int primary key, v int", "(1, 5)");
        write();
        target("alter table t drop column v");
        source("id int primary key, v int", "(2, 6)");
        write();

        assertThat(rows("select * from t order by id")).containsExactly("1 null", "2 6");
        assertThat(copy.warnings.lines()).singleElement().asString().contains("'v' of table", "is added again");
    }

    @Test
    void an_empty_table_gets_a_new_column() {
        source("id int primary key", "");
        write();
        source("id int primary key, v int", "");

        write();

        assertThat(rows("select count(v) from t")).containsExactly("0");
    }

    /** Retires the rows of t, and begins its topic again, as a reload does. */
    void retire() {
        retire(Set.of("t"));
    }

    void retire(Set<String> topics) {
        for (String topic : topics) {
            try (SinkTarget target = new JdbcSinkConnector().openTarget(copy.sink)) {
                Retirement list = target.retire(topic);
                copy.topics.get(topic).forEach(record -> list.add(target.expect(record)));
                list.finish();
            }
            new JdbcSinkConnector()
                    .alterOffsets(copy.sink, Collections.singletonMap(new TopicPartition(topic, 0), null));
            copy.topics.get(topic).clear();
        }
        copy.topicId += "+";
    }

    /** Writes the new records of t as one step, of which the table must show nothing before its end. */
    void step() {
        List<String> before = rows("select * from t");
        assertThat(step(() -> assertThat(rows("select * from t")).isEqualTo(before)))
                .as("is whole")
                .isTrue();
    }

    boolean step(Runnable beforeBatch) {
        return step(Set.of("t"), beforeBatch);
    }

    boolean step(Set<String> topics, Runnable beforeBatch) {
        return step(topics, task -> {}, beforeBatch);
    }

    private boolean step(Set<String> topics, Consumer<JdbcSinkTask> beforeStep, Runnable beforeBatch) {
        Worker worker = Worker.strict();
        worker.topicId = copy.topicId;
        worker.mirrored = topics;
        var task = new JdbcSinkTask(new Sink.Host(() -> nowMs, 1));
        task.initialize(worker);
        task.start(copy.sink);
        try {
            task.open(topics.stream()
                    .flatMap(topic ->
                            IntStream.range(0, partitions).mapToObj(number -> new TopicPartition(topic, number)))
                    .toList());
            beforeStep.accept(task);
            List<SinkRecord> due = topics.stream()
                    .flatMap(topic -> copy.topics.get(topic).stream())
                    .filter(record -> record.kafkaOffset()
                            >= worker.rewinds.get(new TopicPartition(record.topic(), record.kafkaPartition())))
                    .toList();
            return new TestStep(due, 0).deliver(worker, task, beforeBatch);
        } finally {
            task.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id int primary key, v int", "id int, v int"})
    void a_step_replaces_the_retired_rows_and_no_others(String columns) {
        source(columns, "(1, 5), (2, 6)");
        write();
        retire();
        source(columns, "(2, 7), (3, 8), (4, 9)");
        step();
        assertThat(rows("select * from t order by id")).containsExactly("2 7", "3 8", "4 9");

        retire();
        target("insert into t values (9, 9)");
        step();

        assertThat(rows("select * from t")).containsExactly("9 9");
    }

    @Test
    void retired_rows_go_before_new_ones_that_come_outside_a_step() {
        source("v int", "(1), (1)");
        write();
        retire();
        source("v int", "(1), (2)");

        write();

        assertThat(rows("select * from t")).containsExactlyInAnyOrder("1", "2");
        assertThat(copy.warnings.lines()).anyMatch(line -> line.contains("can't be replaced in one transaction"));
    }

    @Test
    void a_table_gets_another_key_and_other_columns_at_once_and_keeps_the_additions_of_its_user() {
        source("id int primary key, n int, v int", "(1, 1, 5), (2, 2, 6)");
        write();
        target(
                "alter table t add note int default 7;\ncreate unique index by_n on t (n);\ncreate view mine as select n, v, note from t");
        retire();
        source("code varchar(9) primary key, n int, v date", "('a', 1, '2020-01-06'), ('b', 3, null), ('c', 4, null)");
        var batches = new AtomicInteger();
        assertThatThrownBy(() -> step(
                        () -> assertThat(batches.incrementAndGet()).as("killed").isOne()))
                .hasMessageContaining("killed");

        step();

        assertThat(rows("select * from mine order by n")).containsExactly("1 2020-01-06 7", "3 null 7", "4 null 7");
        for (String duplicate : List.of("('z', 1)", "('a', 9)")) {
            assertThatThrownBy(() -> target("insert into t (code, n) values " + duplicate))
                    .hasMessageMatching("(?is).*(unique|duplicate).*");
        }
    }

    @Test
    void a_parent_gets_other_columns_at_once_although_the_sink_has_added_a_foreign_key_to_it() {
        assumeTrue(
                kind != TestDatabase.DUCKDB && kind != TestDatabase.SQLITE, "the sink can add and drop foreign keys");
        Copy.execute(copy.from, """
                create table t (id int primary key, v int, gone int);
                create table children (id int primary key, parent int, foreign key (parent) references t (id));
                insert into t values (1, 5, 5);
                insert into children values (1, 1)
                """);
        copy.run();
        retire();
        Copy.execute(copy.from, "alter table t drop column gone;\nupdate t set v = 6");
        read("t");

        step();

        assertThat(rows("select * from t")).containsExactly("1 6");
        copy.write();
        assertThatThrownBy(() -> target("insert into children values (2, 2)"))
                .hasMessageMatching("(?is).*(foreign|referential).*");
    }

    @Test
    void a_refilled_column_keeps_its_not_null_until_a_row_has_no_value() {
        source("id int primary key, n int, v int, gone int", "(1, 1, 5, 5)");
        write();
        String change = kind == TestDatabase.MARIADB ? "modify %s int not null" : "alter column %s set not null";
        List.of("n", "v").forEach(column -> target("alter table t " + change.formatted(column)));
        retire();
        source("code int primary key, id int, n int, v int", "(1, 1, 1, null)");

        step();

        assertThatThrownBy(() -> target("insert into t (code, id, n, v) values (2, 2, null, 2)"))
                .hasMessageMatching("(?is).*(not.null|null not allowed|cannot be null).*");
        assertThat(copy.warnings.lines()).anyMatch(line -> line.contains("allows null from here on"));
        target("insert into t (code, n) values (2, 2)");
        source("code int primary key, id int, n int, v int", "(1, 1, null, null)");
        step();
        assertThat(rows("select n from t order by code")).containsExactly("null", "2");
    }

    @Test
    void an_index_goes_with_any_of_its_columns() {
        assumeTrue(kind != TestDatabase.H2, "H2 has no indexes on expressions");
        source("id int primary key, n int, gone int", "(1, 1, 5)");
        write();
        target("create unique index pair on t (n, gone)");
        if (kind != TestDatabase.MARIADB) {
            target("create index computed on t (n, abs(gone))");
        }
        retire();
        source("id int primary key, n int", "(1, 1), (2, 1)");
        step();
        assertThat(rows("select * from t order by id")).containsExactly("1 1", "2 1");
    }

    @Test
    void a_step_with_another_key_or_type_of_its_source_is_whole() {
        source("id int primary key, v int", "(1, 4)");
        write();
        target("create view mine as select id, v from t");
        boolean hasTrigger = copy.sink.get("connection.url").matches("jdbc:(mariadb|mysql).*");
        if (hasTrigger) {
            target(
                    "create table seen (v int);\ncreate trigger note after insert on t for each row insert into seen values (new.v)");
        }

        rekey();
        step();
        assertThat(rows("select * from mine order by v")).containsExactly("1 5", "1 7");
        assertThat(rows("select * from t_old")).containsExactly("1 4");
        source("id date, v int primary key", "('2020-01-06', 5), (null, 7), (null, 8)");
        step();

        assertThat(rows("select * from mine order by v")).containsExactly("2020-01-06 5", "null 7", "null 8");
        if (hasTrigger) {
            assertThat(rows("select * from seen")).hasSize(5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"column", "larger numbers", "wider type", "other type", "name of the key", "key", "all"})
    void a_first_load_is_written_once_while_its_table_changes(String change) {
        source("id int primary key, v int", "(1, 4), (2, 4), (3, 4)");
        if (Set.of("column", "all").contains(change)) {
            source("id int primary key, v int, n int", "(1, 5, 1), (2, 5, 1), (3, 5, 1)");
        }
        if (Set.of("larger numbers", "all").contains(change)) {
            source("id int primary key, v bigint", "(1, 5), (2, 5), (3, 5000000000)");
        }
        if (Set.of("wider type", "all").contains(change)) {
            source("id int primary key, v varchar(9)", "(1, 'a'), (2, 'b'), (3, 'c')");
        }
        if (Set.of("other type", "all").contains(change)) {
            source("id int primary key, v date", "(1, '2020-01-06'), (2, null), (3, null)");
        }
        if (change.equals("name of the key")) {
            source("code int primary key, v int", "(1, 7), (2, 7), (3, 7)");
        }
        if (Set.of("key", "all").contains(change)) {
            rekey();
        }
        var batches = new AtomicInteger();

        assertThat(step(batches::incrementAndGet)).as("is whole").isTrue();

        assertThat(rows("select * from t"))
                .containsExactlyInAnyOrderElementsOf(Copy.texts(copy.from, "select * from t"));
        assertThatThrownBy(() -> rows("select * from t_old")).isNotNull();
        if (kind == TestDatabase.POSTGRESQL) {
            assertThat(batches).hasValue((copy.topics.get("t").size() + 1) / 2);
        }
    }

    @Test
    void a_step_with_another_type_keeps_the_rows_that_do_not_come_again() {
        source("id int primary key, v int", "(1, 5), (2, 6)");
        write();
        source("id int primary key, v date", "(1, '2020-01-06')");

        assertThat(step(() -> {})).isFalse();

        assertThat(rows("select id, v from t order by id")).containsExactly("1 2020-01-06", "2 null");
    }

    @Test
    void a_step_with_changes_before_a_wider_type_is_whole_and_keeps_the_values_of_the_user() {
        source("id int primary key, v int, n int", "(1, 5, 1), (2, 5, 1)");
        write();
        target("alter table t add note int;\nupdate t set note = 9");
        source("id int primary key, v int, n int", "(1, 6, 1)");
        delete("t", 2);
        source("id int primary key, v varchar(9), n int", "(1, 'seven', 1)");
        source("id int primary key, v varchar(9), n varchar(9)", "(1, 'eight', 'two')");

        step();

        assertThat(rows("select id, v, n, note from t")).containsExactly("1 eight two 9");
    }

    @Test
    void a_step_is_whole_after_a_kill_that_has_left_a_column_wider() {
        source("id int primary key, v int", "(1, 5)");
        write();
        source("id int primary key, v int", "(1, 6)");
        source("id int primary key, v varchar(9)", "(1, 'seven')");
        var batches = new AtomicInteger();
        assertThatThrownBy(() -> step(
                        () -> assertThat(batches.incrementAndGet()).as("killed").isOne()))
                .hasMessageContaining("killed");

        step();

        assertThat(rows("select * from t")).containsExactly("1 seven");
    }

    @Test
    void a_step_with_a_wider_type_in_a_table_without_a_key_is_whole() {
        source("v int", "(5)");
        write();
        delete(copy.topics.get("t").get(0), 0);
        source("v varchar(9)", "('five'), ('six')");

        step();

        assertThat(rows("select * from t")).containsExactlyInAnyOrder("five", "six");
        assertThatThrownBy(() -> rows("select * from t_old")).isNotNull();
    }

    @Test
    void a_step_with_changes_before_a_renamed_key_is_whole() {
        source("id int primary key, v int", "(1, 5), (2, 5)");
        write();
        source("id int primary key, v int", "(1, 6)");
        delete("t", 2);
        source("code int primary key, v int", "(1, 7)");

        step();

        assertThat(rows("select code, v from t")).containsExactly("1 7");
    }

    /** Spreads the records of t by their keys. One partition is delivered after the other. */
    private void spread(int count) {
        partitions = count;
        List<SinkRecord> records = copy.topics.get("t");
        records.replaceAll(record -> new SinkRecord(
                "t",
                ((Number) record.key()).intValue() % count,
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.kafkaOffset(),
                null,
                record.timestampType(),
                record.headers()));
        records.sort(Comparator.comparing(SinkRecord::kafkaPartition));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void a_step_with_deletes_around_a_renamed_key_is_whole_and_keeps_the_values_of_the_user(int count) {
        source("id int primary key, v int", "(0, 5), (1, 5), (2, 5), (3, 5)");
        spread(count);
        step(() -> {});
        target("alter table t add note int;\nupdate t set note = 9");
        delete("t", 0);
        source("id int primary key, v int", "(2, 6), (3, 6)");
        SinkRecord last = copy.topics.get("t").get(copy.topics.get("t").size() - 1);
        copy.add("t", last.keySchema(), last.key(), null, null, new ConnectHeaders().add(KeyColumn.header("code")));
        source("code int primary key, v int", "(1, 7), (2, 7)");
        spread(count);

        step();

        assertThat(rows("select code, v, note from t order by code")).containsExactly("1 7 9", "2 7 9");
    }

    @Test
    void a_step_is_whole_after_a_kill_that_has_left_a_key_renamed() {
        source("id int primary key, v int", "(0, 5), (1, 5)");
        spread(2);
        step(() -> {});
        source("id int primary key, v int", "(1, 6)");
        source("code int primary key, v int", "(0, 7), (1, 7)");
        spread(2);
        var batches = new AtomicInteger();
        assertThatThrownBy(() -> step(
                        () -> assertThat(batches.incrementAndGet()).as("killed").isOne()))
                .hasMessageContaining("killed");

        step();

        assertThat(rows("select code, v from t order by code")).containsExactly("0 7", "1 7");
    }

    @Test
    void a_step_with_many_changes_of_keys_and_types_is_whole() {
        source("id int primary key, v int", "(1, 4)");
        write();
        rekey();
        for (int day = 10; day < 22; day++) {
            source("id date, v int primary key", "('2020-01-%d', 5), (null, 7)".formatted(day));
            source("id int, v int primary key", "(%d, 5), (null, 7)".formatted(day));
        }

        step();

        assertThat(rows("select * from t order by v")).containsExactly("21 5", "null 7");
        assertThat(rows("select * from t_old")).containsExactly("1 4");
    }

    @Test
    void a_change_of_the_key_that_an_earlier_attempt_has_committed_loses_no_rows() {
        source("id int primary key, v int", "(1, 4)");
        write();
        rekey();
        var batches = new AtomicInteger();

        step(() -> {
            if (batches.incrementAndGet() == 1) {
                step();
            }
        });

        assertThat(rows("select * from t order by v")).containsExactly("1 5", "1 7");
    }

    @Test
    void a_change_of_the_key_is_whole_after_the_same_task_has_completed_the_table() {
        source("id int primary key, v int", "(1, 4)");
        write();
        source("id int primary key, v int", "(1, 3)");
        Consumer<JdbcSinkTask> writeAndRest = task -> {
            task.put(copy.topics.get("t").subList(1, 2));
            for (int round = 0; round < 3; round++) {
                nowMs += 60_000;
                task.put(List.of());
            }
            rekey();
        };

        boolean isWhole = step(
                Set.of("t"),
                writeAndRest,
                () -> assertThat(rows("select * from t")).containsExactly("1 3"));

        assertThat(isWhole).isTrue();
        assertThat(rows("select * from t order by v")).containsExactly("1 5", "1 7");
    }

    private void rekey() {
        source("id int primary key, v int", "(1, 5), (2, 6)");
        for (int id : List.of(1, 2)) {
            copy.add("t", INT32_SCHEMA, id, null, null, new ConnectHeaders().addString(Mirror.REKEYED, "t@2"));
        }
        source("id int, v int primary key", "(1, 5), (1, 7)");
    }

    @Test
    void a_table_with_another_key_is_made_again_beside_the_former_one() {
        rekey();

        write();

        assertThat(rows("select * from t order by v")).containsExactly("1 5", "1 7");
        assertThat(rows("select * from t_old order by v")).containsExactly("1 5", "2 6");
    }

    @Test
    void a_prepared_table_refuses_another_key_before_any_delete() {
        target("create table t (id int primary key)");
        rekey();

        assertThatThrownBy(this::write).hasMessageContaining("empty the table, and give it that key");
        assertThat(rows("select * from t order by v")).containsExactly("1 5", "2 6");

        target("drop table t;\ncreate table t (id int, v int primary key)");
        write();
        assertThat(rows("select * from t order by v")).containsExactly("1 5", "1 7");
    }

    @Test
    void a_longer_key_without_its_tombstones_merges_no_rows() {
        assumeTrue(kind != TestDatabase.H2, "H2 takes that refusal for a lock, and waits");
        source("id int primary key, v int", "(1, 5)");
        write();
        source("id int, v int, primary key (id, v)", "(1, 5), (1, 7)");

        assertThatThrownBy(this::write).hasMessageMatching("(?is).*(key|unique).*");
        assertThat(rows("select * from t")).containsExactly("1 5");
    }

    @Test
    void two_columns_swap_their_names() {
        source("id int primary key, a int not null, b varchar(9)", "(1, 5, 'x'), (2, 6, null)");
        write();
        source("id int primary key, b int not null, a varchar(9)", "(1, 5, 'x'), (2, 6, null)");

        write();

        assertThat(rows("select a, b from t order by id")).containsExactly("x 5", "null 6");
    }

    @Test
    void a_dropped_column_keeps_its_values_and_gets_no_default_until_it_is_added_again() {
        source("id int primary key, a int not null, b varchar(9) not null default 'it''s'", "(1, 5, 'x')");
        write();
        source("id int primary key", "(1), (2)");
        write();
        assertThat(rows("select * from t order by id")).containsExactly("1 5 x", "2 null null");

        source("id int primary key, b varchar(9)", "(1, null), (2, 'y')");
        write();
        assertThat(rows("select * from t order by id")).containsExactly("1 5 null", "2 null y");
    }

    /** A delete is ignored unless the table has more equal rows than are to stay, as after compaction has removed an insert. */
    @Test
    void inserts_and_deletes_of_equal_rows_count_in_their_order() {
        source("v int, page varchar(9)", "(1, 'a'), (1, 'A'), (1, null), (null, null)");
        List<SinkRecord> kinds = List.copyOf(copy.topics.get("t"));
        List<String> texts = List.of("1 a", "1 A", "1 null", "null null");
        List<String> expected = new ArrayList<>(texts);
        Random random = new Random(1);
        for (int i = 1; i <= 120; i++) {
            int chosen = random.nextInt(kinds.size());
            SinkRecord row = kinds.get(chosen);
            if (random.nextInt(3) == 0) {
                copy.add("t", null, null, row.valueSchema(), row.value(), row.headers());
                expected.add(texts.get(chosen));
            } else {
                int equalRows = random.nextInt(3);
                delete(row, equalRows);
                if (Collections.frequency(expected, texts.get(chosen)) > equalRows) {
                    expected.remove(texts.get(chosen));
                }
            }
            if (i % 30 == 0) {
                write();
                assertThat(rows("select * from t")).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
        assertThat(copy.warnings.lines()).anyMatch(line -> line.contains("lacks a row"));
    }

    @Test
    void a_table_without_a_key_gets_an_index_for_many_deletes_and_follows_a_new_type() throws SQLException {
        source(
                "v int, page text",
                IntStream.range(0, 300).mapToObj(i -> "(1, 'p" + i + "')").collect(Collectors.joining(", ")));
        write();
        for (SinkRecord row : List.copyOf(copy.topics.get("t"))) {
            delete(row, 0);
        }
        source("v date, page text", "('2020-01-06', 'p')");

        write();

        assertThat(rows("select v, page from t")).containsExactly("2020-01-06 p");
        assumeTrue(kind != TestDatabase.DUCKDB, "DuckDB gets no index");
        Connection connection = copy.to.getConnection();
        try (ResultSet index = connection.getMetaData().getIndexInfo(connection.getCatalog(), null, "t", false, true)) {
            assertThat(index.next()).isTrue();
            assertThat(index.getString("COLUMN_NAME")).contains("page");
        }
    }
}
