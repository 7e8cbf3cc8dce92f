package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.rows.connect.verify.FormerRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** How each kind of target takes steps. With a memory of one byte, each batch is a chunk, and each round a pass. */
class StepWriterTest {
    @Nested
    class H2 extends Steps {
        H2() {
            super(TestDatabase.H2);
        }
    }

    @Nested
    class Sqlite extends Steps {
        Sqlite() {
            super(TestDatabase.SQLITE);
        }
    }

    @Nested
    @Tag("long")
    class Postgres extends Steps {
        Postgres() {
            super(TestDatabase.POSTGRESQL);
        }
    }

    @Nested
    @Tag("long")
    class MariaDb extends Steps {
        MariaDb() {
            super(TestDatabase.MARIADB);
        }
    }

    @Nested
    @Tag("long")
    class DuckDb extends Steps {
        DuckDb() {
            super(TestDatabase.DUCKDB);
        }
    }

    abstract static class Steps {
        private final TestDatabase kind;
        private final TestSink sink;
        private final List<SinkRecord> due = new ArrayList<>();
        private Worker worker = Worker.strict();
        private JdbcSinkTask task;
        private long offset;
        private long nowMs;
        private String insertMode = "upsert";

        Steps(TestDatabase kind) {
            this.kind = kind;
            this.sink = new TestSink(kind.newDatabase() + (kind == TestDatabase.SQLITE ? "?foreign_keys=true" : ""));
        }

        private void start(long memory, String script) {
            Copy.execute(sink.database, script);
            task = new JdbcSinkTask(new Sink.Host(() -> nowMs, memory));
            task.initialize(worker);
            task.start(sink.settings(
                    "pk.mode",
                    "record_key",
                    "pk.fields",
                    "id",
                    "insert.mode",
                    insertMode,
                    "delete.enabled",
                    "true",
                    FormerRows.SETTING,
                    "true"));
            task.open(Stream.of("t", "u", "w")
                    .map(topic -> new TopicPartition(topic, 0))
                    .toList());
        }

        @AfterEach
        void stop() {
            Optional.ofNullable(task).ifPresent(JdbcSinkTask::stop);
            sink.close();
        }

        /** Adds changes such as t1=5 for the row 1 of table t, or t1 for its delete. */
        private void add(String changes) {
            for (String change : changes.split(" ")) {
                int id = change.charAt(1) - '0';
                String text = change.substring(Math.min(3, change.length()));
                Struct row = text.isEmpty()
                        ? null
                        : Feed.struct("id", id, "v", text.matches("-?\\d+") ? (Object) Integer.valueOf(text) : text);
                due.add(new SinkRecord(
                        change.substring(0, 1),
                        0,
                        Schema.INT32_SCHEMA,
                        id,
                        row == null ? null : row.schema(),
                        row,
                        offset++));
            }
        }

        /** Writes a step, of which table t must show nothing before its end. */
        private void step(String changes) {
            add(changes);
            List<String> before = rows("t");
            boolean isWhole = new TestStep(due, 0).deliver(worker, task, () -> {
                nowMs += 3_000;
                assertThat(rows("t")).isEqualTo(before);
            });
            assertThat(isWhole).isTrue();
            due.clear();
        }

        private List<String> rows(String table) {
            return sink.texts("select * from " + table + " order by id");
        }

        private void assumeSavepoints() {
            assumeTrue(kind != TestDatabase.DUCKDB, "DuckDB has no savepoints");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_step_is_one_transaction_also_if_it_creates_tables(long memory) {
            start(memory, "create table t (id int primary key, v int)");
            step("t1=1 t2=1 t3=1 t1=2 t2");
            step("t4=1 t3=2 u1=1 t5=1 w1=1");

            assertThat(rows("t")).containsExactly("1 2", "3 2", "4 1", "5 1");
            assertThat(List.of(rows("u"), rows("w"))).containsOnly(List.of("1 1"));
        }

        @Test
        void a_step_without_an_end_creates_its_tables_within_its_transaction_or_waits_for_its_end() {
            start(1, "create table t (id int primary key, v int)");
            add("t1=1 u1=1 u2=1 w1=1");
            var load = new TestStep(due, 0);
            load.isOpenEnded = true;
            worker.step = load;

            due.stream().takeWhile(record -> !load.wantsRestart).forEach(record -> task.put(List.of(record)));

            assertThat(load.wantsRestart).isEqualTo(kind != TestDatabase.POSTGRESQL);
            assertThatThrownBy(() -> rows("w")).isNotNull();
            step("w2=1");
            assertThat(List.of(rows("u"), rows("w"))).containsOnly(List.of("1 1", "2 1"));
        }

        @Test
        void a_step_that_follows_a_refused_one_is_ordered_at_once() {
            start(1, "create table t (id int primary key, v int check (v > 0))");
            assertThatThrownBy(() -> step("t1=1 t2=1 t3=1 t4=-1")).isInstanceOf(RetriableException.class);
            add("t4=1");
            var next = new TestStep(due, 0);
            worker.step = next;

            task.put(due.subList(0, 1));

            assertThat(next.wantsRestart).isTrue();
            step("t5=1");
            assertThat(rows("t")).hasSize(5);
        }

        @Test
        void one_of_two_new_rows_with_the_same_unique_value_is_set_aside() {
            worker = Worker.tolerant();
            start(Long.MAX_VALUE, "create table t (id int primary key, v int unique)");
            add("t1=5 t2=5");

            boolean isWhole = new TestStep(due, 0).deliver(worker, task, () -> {});

            assertThat(isWhole)
                    .as("a database without savepoints splits the step")
                    .isEqualTo(kind != TestDatabase.DUCKDB);
            assertThat(rows("t")).hasSize(1);
            assertThat(worker.setAside).hasSize(1);
        }

        @Test
        void an_insert_after_the_delete_of_its_key_is_not_blamed_for_another_row() {
            worker = Worker.tolerant();
            insertMode = "insert";
            start(Long.MAX_VALUE, "create table t (id int primary key, v int check (v > 0))");
            step("t1=1");
            add("t1 t1=2 t2=-1");

            new TestStep(due, 0).deliver(worker, task, () -> {});

            assertThat(rows("t")).containsExactly("1 2");
            assertThat(worker.setAside).extracting(SinkRecord::key).containsExactly(2);
        }

        @Test
        void a_row_with_fewer_fields_leaves_the_others_of_the_row_before() {
            start(1, "create table t (id int primary key, v int check (v > 0), note int)");
            Struct wide = Feed.struct("id", 1, "v", 1, "note", 7);
            due.add(new SinkRecord("t", 0, Schema.INT32_SCHEMA, 1, wide.schema(), wide, offset++));

            step("t1=-1 t2=1 t1=2 t2");

            assertThat(rows("t")).containsExactly("1 2 7");
        }

        @Test
        void a_row_waits_by_itself_for_a_parent_that_another_sink_is_slow_to_write() {
            start(
                    1,
                    "create table p (id int primary key);\ncreate table t (id int primary key, v int, foreign key (v) references p (id))");
            add("t1=1");
            if (kind != TestDatabase.DUCKDB) {
                assertThatThrownBy(() -> step("t2=1")).hasMessage("a row waits for its parent");
                Copy.execute(sink.database, "insert into p values (1)");
                step("t3=1");
                assertThatThrownBy(() -> step("t4=2")).hasMessage("a row waits for its parent");
                nowMs += 3_000;
            }

            assertThat(new TestStep(due, 0).deliver(worker, task, () -> {})).isFalse();
        }

        @Test
        void a_step_that_the_worker_gives_up_is_rolled_back_with_its_offsets() {
            start(1, "create table t (id int primary key, v int)");
            add("t1=1 t2=1 t3=1");
            worker.step = new TestStep(due, 0);
            due.forEach(record -> task.put(List.of(record)));
            worker.step = null;
            task.put(List.of());
            assertThat(rows("t")).isEmpty();

            step("t4=1");

            assertThat(rows("t")).hasSize(4);
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_refused_row_holds_its_step_until_a_later_record_replaces_it(long memory) {
            start(memory, "create table t (id int primary key, v int check (v > 0))");
            for (String changes : List.of("t1=1 t2=1 t3=-1 t4=text", "t4=4")) {
                assertThatThrownBy(() -> step(changes))
                        .isInstanceOf(RetriableException.class)
                        .hasMessageContaining("correct the row");
                assertThat(rows("t")).isEmpty();
            }

            step("t3");

            assertThat(rows("t")).containsExactly("1 1", "2 1", "4 4");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_row_that_is_refused_at_the_end_is_set_aside_once(long memory) {
            worker = Worker.tolerant();
            start(memory, "create table t (id int primary key, v int check (v > 0))");

            step("t1=-1 t2=-1 t3=text t1=1 t4=1");

            assertThat(rows("t")).containsExactly("1 1", "4 1");
            assertThat(worker.setAside).extracting(SinkRecord::key).containsExactlyInAnyOrder(2, 3);
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void rows_swap_unique_values_and_keep_their_children_and_own_columns(long memory) {
            assumeSavepoints();
            start(memory, """
                    create table t (id int primary key, v int not null unique, note int);
                    create table u (id int primary key, v int not null unique, foreign key (v) references t (id) on delete cascade);
                    create table w (id int primary key, v varchar(9) not null unique, note int);
                    insert into t values (1, 1, 7), (2, 2, 8), (3, 3, 9);
                    insert into u values (1, 1), (2, 2), (3, 3);
                    insert into w values (1, 'a', 7), (2, 'b', 8);
                    """);

            step("t1=2 t2=3 t3=1 u1=2 u2=1 w1=b w2=a");

            assertThat(rows("t")).containsExactly("1 2 7", "2 3 8", "3 1 9");
            assertThat(rows("u")).containsExactly("1 2", "2 1", "3 3");
            assertThat(rows("w")).containsExactly("1 b 7", "2 a 8");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_true_duplicate_leaves_its_row_as_it_was(long memory) {
            assumeSavepoints();
            worker = Worker.tolerant();
            start(memory, "create table t (id int primary key, v int unique)");
            step("t1=1 t2=2");

            step("t1=2 t3=3 t4=4");

            assertThat(rows("t")).containsExactly("1 1", "2 2", "3 3", "4 4");
            assertThat(worker.setAside).hasSize(1);
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_parent_is_replaced_by_one_with_its_unique_value_and_its_children_stay(long memory) {
            assumeSavepoints();
            start(memory, """
                    create table t (id int primary key, v int not null unique);
                    create table u (id int primary key, v int not null, note int, foreign key (v) references t (id) on delete cascade);
                    insert into t values (1, 5);
                    insert into u values (1, 1, 7);
                    """);

            step("t1 t2=5 u1=2");

            assertThat(rows("t")).containsExactly("2 5");
            assertThat(rows("u")).containsExactly("1 2 7");
        }

        @Test
        void a_cascade_that_is_added_while_the_sink_runs_takes_no_descendants_that_stay() {
            assumeSavepoints();
            assumeTrue(kind != TestDatabase.SQLITE, "no foreign key can be added");
            start(Long.MAX_VALUE, """
                    create table t (id int primary key, v int);
                    create table u (id int primary key, v int);
                    create table w (id int primary key, v int);
                    """);
            step("t1=0 t2=0 u1=1 w1=1");
            Copy.execute(sink.database, """
                    alter table u add foreign key (v) references t (id) on delete cascade;
                    alter table w add foreign key (v) references u (id) on delete cascade;
                    """);
            nowMs += 5_000;
            task.put(List.of());

            step("t1 u1=2");

            assertThat(rows("u")).containsExactly("1 2");
            assertThat(rows("w")).containsExactly("1 1");
        }

        @ParameterizedTest
        @ValueSource(strings = {"date 2025-01-01", "timestamp 2025-01-01T10:00:00", "decimal(9,2) 5", "text a"})
        void a_parent_with_another_id_keeps_a_unique_value_of_any_usual_kind(String typeAndValue) {
            assumeSavepoints();
            String[] words = typeAndValue.split(" ", -1);
            boolean isText = words[0].equals("text");
            assumeTrue(
                    !isText || kind == TestDatabase.POSTGRESQL || kind == TestDatabase.SQLITE,
                    "no index on an expression");
            start(Long.MAX_VALUE, """
                    create table t (id int primary key, v %s not null);
                    create unique index t_v on t (%s);
                    create table u (id int primary key, v int not null, foreign key (v) references t (id));
                    """.formatted(words[0], isText ? "lower(v)" : "v"));
            step("t1=" + words[1] + " u1=1");

            step("t1 t2=" + words[1] + " u1=2");

            assertThat(sink.texts("select id from t")).containsExactly("2");
            assertThat(rows("u")).containsExactly("1 2");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void no_cascade_takes_the_children_of_a_unique_value_that_stays(long memory) {
            assumeSavepoints();
            start(memory, """
                    create table t (id int primary key, v int not null unique);
                    create table u (id int primary key, v int not null, foreign key (v) references t (v) on delete cascade);
                    insert into t values (1, 5);
                    insert into u values (1, 5);
                    """);

            assertThatThrownBy(() -> step("t1 t2=5")).isInstanceOf(RetriableException.class);
            assertThat(rows("u")).containsExactly("1 5");

            step("u1");
            assertThat(rows("t")).containsExactly("2 5");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_parent_that_is_deleted_and_inserted_waits_while_a_cascade_would_take_its_children(long memory) {
            assumeSavepoints();
            insertMode = "insert";
            start(memory, """
                    create table t (id int primary key, v int);
                    create table u (id int primary key, v int, foreign key (v) references t (id) on delete cascade);
                    insert into t values (1, 0), (2, 0), (3, 0);
                    insert into u values (1, 1), (2, 2), (3, 2);
                    """);
            step("t2 u2 u3");
            step("t3 t3=5");

            assertThatThrownBy(() -> step("t1 t1=5"))
                    .isInstanceOf(RetriableException.class)
                    .hasMessageContaining("would cascade");
            assertThat(rows("u")).containsExactly("1 1");

            Copy.execute(sink.database, "drop table u");
            step("t4=5");
            assertThat(rows("t")).containsExactly("1 5", "3 5", "4 5");
        }

        @Test
        void deleted_parents_free_their_unique_values_under_one_savepoint() {
            assumeTrue(kind == TestDatabase.POSTGRESQL, "only its rows tell their savepoint");
            start(Long.MAX_VALUE, """
                    create table t (id int primary key, v int not null unique);
                    create table u (id int primary key, v int references t);
                    create table seen (savepoint text);
                    create rule note as on delete to t do also insert into seen values (old.xmin::text);
                    insert into t values (1, 1), (2, 2), (3, 3);
                    """);

            step("t1 t2 t3 t4=1 t5=2 t6=3");

            assertThat(rows("t")).containsExactly("4 1", "5 2", "6 3");
            assertThat(sink.texts("select count(distinct savepoint) from seen")).containsExactly("1");
        }

        /** Starts with the parent t, its child u and its grandchild w, which have one row each. */
        private void startFamily(long memory, String keyType, Object key) {
            assumeSavepoints();
            start(memory, """
                    create table t (id %s primary key, v int, note int);
                    create table u (id int primary key, v %1$s, foreign key (v) references t (id) on delete cascade on update cascade);
                    create table w (id int primary key, v int, foreign key (v) references u (id) on delete cascade);
                    """.formatted(keyType));
            put("t", key, 0);
            put("u", 1, key);
            step("w1=1");
        }

        /** Adds a row, or its delete for the value null. */
        private void put(String table, Object id, Object value) {
            Schema key = Values.inferSchema(id);
            Struct row = value == null
                    ? null
                    : new Struct(SchemaBuilder.struct()
                                    .field("v", Values.inferSchema(value))
                                    .build())
                            .put("v", value);
            due.add(new SinkRecord(table, 0, key, id, row == null ? null : row.schema(), row, offset++));
        }

        private String textInAnyCase() {
            return switch (kind) {
                case POSTGRESQL -> {
                    Copy.execute(sink.database, "create extension citext");
                    yield "citext";
                }
                case SQLITE -> "text collate nocase";
                case H2 -> "varchar_ignorecase(9)";
                default -> "varchar(9)";
            };
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_parent_with_a_binary_key_goes_after_its_child_has_left(long memory) {
            if (sink.database.getConnection() instanceof PGConnection reader) {
                reader.setPrepareThreshold(0); // A prepared query has no text for bytes.
            }
            byte[] former = {1};
            byte[] next = {2};
            startFamily(
                    memory,
                    switch (kind) {
                        case POSTGRESQL -> "bytea";
                        case SQLITE -> "blob";
                        default -> "binary(1)";
                    },
                    former);
            put("t", former, null);
            put("t", next, 1);
            put("u", 1, next);

            step("w2=1");

            assertThat(sink.texts("select v from t")).containsExactly("1");
            assertThat(rows("w")).containsExactly("1 1", "2 1");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_parent_with_rows_of_several_shapes_goes_after_its_child_has_left(long memory) {
            startFamily(memory, "int", 1);
            Struct wide = Feed.struct("id", 2, "v", 1, "note", 7);
            due.add(new SinkRecord("t", 0, Schema.INT32_SCHEMA, 2, wide.schema(), wide, offset++));

            step("t2=2 t1=1 t1 t3 t3=3 u1=2");

            assertThat(rows("t")).containsExactly("2 2 7", "3 3 null");
            assertThat(rows("w")).containsExactly("1 1");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_parent_whose_key_changes_its_case_keeps_its_descendants(long memory) {
            startFamily(memory, textInAnyCase(), "bob");
            put("t", "al", 0);
            step("w1=1");
            put("t", "al", null);
            put("t", "bob", null);
            put("t", "BOB", 1);
            put("t", "BOB", null);
            put("t", "Bob", 2);
            put("u", 1, "Bob");

            step("w2=1");

            // An ordered query would read the key from the index, where H2 keeps the former spelling.
            assertThat(sink.texts("select * from t")).containsExactly("Bob 2 null");
            assertThat(rows("w")).containsExactly("1 1", "2 1");

            put("t", "Bob", null);
            put("t", "cy", 3);
            step("u1 w1 w2");
            assertThat(rows("t")).containsExactly("cy 3 null");
        }

        @ParameterizedTest
        @CsvSource({"char(5), ab, cd", "char(5), 'ab   ', cd", "'decimal(9,2)', 1.5, 2.5"})
        void a_parent_is_deleted_whose_column_has_padded_its_key(String type, String former, String next) {
            startFamily(Long.MAX_VALUE, type, former);
            put("t", former, null);
            put("t", next, 1);
            put("u", 1, next);

            step("w2=1");

            assertThat(sink.texts("select v from t")).containsExactly("1");
            assertThat(rows("w")).containsExactly("1 1", "2 1");
        }

        @Test
        void a_key_in_another_case_does_not_replace_a_parent_that_stays() {
            assumeTrue(kind == TestDatabase.MARIADB, "only its upsert compares the spelling");
            startFamily(Long.MAX_VALUE, textInAnyCase(), "bob");
            put("t", "BOB", null);
            put("t", "Bob", 2);

            assertThatThrownBy(() -> step("w2=1")).isInstanceOf(RetriableException.class);
            assertThat(rows("t")).containsExactly("bob 0 null");
        }

        @Test
        void a_table_may_have_a_deferrable_primary_key() {
            assumeTrue(kind == TestDatabase.POSTGRESQL, "no deferrable unique keys");
            start(Long.MAX_VALUE, "create table t (id int primary key deferrable, v int unique deferrable)");
            step("t1=1 t2=2 t3=3");

            step("t1=2 t2=1 t3");

            assertThat(rows("t")).containsExactly("1 2", "2 1");
        }

        @ParameterizedTest
        @ValueSource(strings = {"default 0 not null unique check (v >= 0)", "unique check (v is not null)"})
        void rows_swap_values_in_a_column_that_refuses_the_first_interim_value(String rule) {
            assumeSavepoints();
            start(Long.MAX_VALUE, """
                    create table t (id int primary key, v int %s, note int);
                    insert into t values (1, 1, 7), (2, 2, 8);
                    """.formatted(rule));

            step("t1=2 t2=1");

            assertThat(rows("t")).containsExactly("1 2 7", "2 1 8");
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_new_parent_with_new_children_takes_the_referred_value_of_a_deleted_one(long memory) {
            assumeSavepoints();
            start(memory, """
                    create table t (id int primary key, v int unique);
                    create table u (id int primary key, v int, foreign key (v) references t (v) on delete cascade);
                    insert into t values (1, 5);
                    insert into u values (1, 5);
                    """);

            step("t1 u1 t2=5 u2=5");

            assertThat(List.of(rows("t"), rows("u"))).containsOnly(List.of("2 5"));
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void rows_that_refer_to_each_other_come_and_go_and_an_orphan_waits(long memory) {
            assumeSavepoints();
            start(memory, "create table t (id int primary key, v int, foreign key (v) references t (id))");
            assertThatThrownBy(() -> step("t1=2 t2=3")).isInstanceOf(RetriableException.class);
            step("t3=1");
            assertThat(rows("t")).containsExactly("1 2", "2 3", "3 1");

            step("t1 t2 t3");

            assertThat(rows("t")).isEmpty();
        }
    }
}
