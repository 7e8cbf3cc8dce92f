package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.execute;
import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each kind of target makes of a described source, on the first day and later. */
abstract class DescribedCopySuite {

    private static final String SHOP = """
            create table customers (id SERIAL, email varchar(40) not null, tier varchar(12) default 'it''s basic' not null,
              visits int default -1, joined timestamp default current_timestamp, unique (email));
            create table orders (id SERIAL, customer bigint not null, total decimal(8, 2) default 0.50,
              constraint orders_customer foreign key (customer) references customers (id) on delete cascade);
            create index orders_by_total on orders (total);
            create table refunds (id int primary key, reason varchar(9));
            create view big_orders as select * from orders;
            insert into customers (email) values ('a@example.org'), ('b@example.org');
            insert into orders (customer, total) values (1, 2.25), (2, 3.25), (2, 4.25);
            """;

    final TestDatabase kind;
    Copy copy;

    DescribedCopySuite(TestDatabase kind) {
        this.kind = kind;
    }

    String newDatabase() {
        return kind == TestDatabase.H2 ? kind.newDatabase() + ";DATABASE_TO_LOWER=TRUE" : kind.newDatabase();
    }

    @BeforeEach
    void connect() {
        copy = new Copy(newDatabase(), newDatabase());
    }

    @AfterEach
    void disconnect() {
        copy.close();
    }

    final void source(String script) {
        execute(copy.from, SourceFixture.translate(kind, script));
    }

    final void target(String script) {
        execute(copy.to, SourceFixture.translate(kind, script));
    }

    final List<String> rows(String query) {
        return texts(copy.to, query);
    }

    @Test
    void a_task_that_stops_before_the_end_of_its_input_moves_the_sequences() {
        assumeConstraints();
        source("create table t (id SERIAL, n int);\ninsert into t (n) values (1), (2)");
        copy.read().write(Sink.Host.JVM, task -> task.put(List.of()));

        target("insert into t (n) values (3)");

        assertThat(rows("select id from t where n = 3")).containsExactly("3");
    }

    @Test
    void json_that_its_source_stores_as_text_keeps_that_text() {
        copy.close();
        copy = new Copy(TestDatabase.SQLITE.newDatabase(), newDatabase());
        String document = "{\"zz\":1e2,  \"a\":1, \"a\":2}";
        execute(
                copy.from,
                "create table t (id int primary key, v json);\ninsert into t values (1, '" + document + "')");

        copy.run();

        assertThat(rows("select v from t")).containsExactly(document);
    }

    @Test
    void a_mirror_that_follows_has_only_a_note_of_what_it_leaves_out() {
        source(SHOP);
        copy.source.set("mirror.enable=true", "mirror.log=false");

        assertThat(copy.read().warnings.lines()).singleElement().asString().startsWith("note: Left out of the copy:");
    }

    private void assumeConstraints() {
        assumeTrue(kind != TestDatabase.DUCKDB, "a copy in DuckDB gets no sequences or foreign keys");
    }

    private void assertShopWorks() {
        if (kind == TestDatabase.SQLITE) {
            target("pragma foreign_keys = on");
        }
        // A copy in DuckDB gets no sequences, foreign keys or plain indexes.
        boolean hasOnlyKeys = kind == TestDatabase.DUCKDB;
        String insert = hasOnlyKeys
                ? "insert into customers (id, email) select max(id) + 1, '%s' from customers"
                : "insert into customers (email) values ('%s')";
        target(insert.formatted("c@example.org"));
        assertThat(rows("select id, tier, visits from customers where joined is not null order by id"))
                .containsExactly("1 it's basic -1", "2 it's basic -1", "3 it's basic -1");
        assertThatThrownBy(() -> target(insert.formatted("a@example.org"))).isInstanceOf(JdbiException.class);
        assertThat(rows("select reason from refunds")).isEmpty();
        if (hasOnlyKeys) {
            return;
        }
        assertThatThrownBy(() -> target("insert into orders (customer) values (99)"))
                .isInstanceOf(JdbiException.class);
        target("delete from customers where id = 2");
        assertThat(rows("select id, total from orders")).containsExactly("1 2.25");
        assertThat(indexes("orders")).contains("orders_by_total");
    }

    final List<String> indexes(String table) {
        try (ResultSet rows = copy.to
                .getConnection()
                .getMetaData()
                .getIndexInfo(copy.to.getConnection().getCatalog(), null, table, false, true)) {
            List<String> names = new ArrayList<>();
            while (rows.next()) {
                names.add(rows.getString("INDEX_NAME"));
            }
            return names;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_copy_has_the_defaults_keys_indexes_and_sequences_of_its_source() {
        assumeConstraints();
        source(SHOP);
        copy.run();

        assertShopWorks();
        assertThat(copy.warnings.lines())
                .singleElement()
                .asString()
                .startsWith("note: Left out of the copy:\nview big_orders (to copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"H2", "SQLITE"})
    void so_has_a_copy_from_another_engine(TestDatabase other) {
        copy.close();
        copy = new Copy(
                other.newDatabase() + (other == TestDatabase.H2 ? ";DATABASE_TO_LOWER=TRUE" : ""), newDatabase());
        execute(copy.from, SourceFixture.translate(other, SHOP));
        copy.run();

        assertShopWorks();
    }

    @Test
    void a_task_that_died_after_the_last_row_is_completed_by_the_next() {
        source(SHOP);
        copy.read().write(Sink.Host.JVM, task -> {});
        assertThat(indexes("orders")).doesNotContain("orders_by_total");

        copy.write();

        assertShopWorks();
    }

    @Test
    void without_an_end_of_input_a_pause_ends_the_load() {
        source(SHOP);
        AtomicLong nowMs = new AtomicLong();
        copy.read().write(new Sink.Host(nowMs::get, 1 << 20), task -> {
            for (int i = 0; i < 14; i++) {
                nowMs.addAndGet(5_000);
                task.put(List.of());
            }
        });

        assertShopWorks();
    }

    @Test
    void a_followed_table_gets_no_constraint_that_the_rest_of_a_deleted_row_would_break() {
        source(SHOP);
        copy.source.set("poll.interval.ms=10");
        copy.run();
        source("delete from customers where id = 1;\ninsert into customers (id, email) values (3, 'a@example.org')");
        copy.run();

        assertThat(rows("select id from customers where email = 'a@example.org' order by id"))
                .containsExactly("1", "3");
        assertThat(copy.warnings.lines()).anyMatch(line -> line.contains("that later rows may break"));
    }

    @Test
    void a_prepared_table_has_its_sequence_moved_and_its_columns_left_alone() {
        assumeConstraints();
        target("create table notes (id SERIAL, v int not null)");
        copy.add("notes", 7, Schema.OPTIONAL_INT32_SCHEMA, 1).write();
        target("insert into notes (v) values (2)");
        assertThat(rows("select id, v from notes order by id")).containsExactly("7 1", "8 2");

        assertThatThrownBy(copy.add("notes", 9, Schema.STRING_SCHEMA, "01067")::write)
                .hasMessageContaining("would read differently");
        copy.topics.get("notes").remove(1);
        assertThatThrownBy(copy.add("notes", 9, Schema.OPTIONAL_INT32_SCHEMA, null)::write)
                .isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> target("insert into notes (v) values (null)")).isInstanceOf(JdbiException.class);
    }

    @Test
    void a_column_grows_from_int_to_bigint_to_decimals_to_text_and_keeps_its_values() {
        copy.add("t", 1, Schema.INT32_SCHEMA, 7)
                .add("t", 2, Schema.INT64_SCHEMA, 9_007_199_254_740_993L)
                .write();
        assertThat(rows("select v from t order by id")).containsExactly("7", "9007199254740993");

        copy.add("t", 3, Decimal.schema(1), new BigDecimal("1.5"))
                .add("t", 4, Decimal.schema(3), new BigDecimal("0.125"))
                .write();
        copy.add("t", 5, Schema.STRING_SCHEMA, "01067").write();

        List<String> values = rows("select v from t order by id");
        assertThat(values.subList(0, 4).stream().map(BigDecimal::new))
                .usingElementComparator(BigDecimal::compareTo)
                .containsExactly(
                        new BigDecimal(7),
                        new BigDecimal("9007199254740993"),
                        new BigDecimal("1.5"),
                        new BigDecimal("0.125"));
        assertThat(values.get(4)).isEqualTo("01067");
        assertThat(copy.warnings.lines()).singleElement().asString().contains("'v'", "is text from here on");
    }

    @Test
    void a_float_keeps_all_its_digits_when_its_column_grows() {
        copy.add("t", 1, Schema.FLOAT64_SCHEMA, 0.1 + 0.2)
                .add("t", 2, Schema.INT64_SCHEMA, Long.MAX_VALUE - 1)
                .write();
        copy.add("t", 3, Schema.STRING_SCHEMA, "n/a").write();

        List<String> values = rows("select v from t order by id");
        assertThat(Double.parseDouble(values.get(0))).isEqualTo(0.1 + 0.2);
        assertThat(values.subList(1, 3)).containsExactly("9223372036854775806", "n/a");
    }

    @Test
    void a_column_follows_its_source_and_a_new_one_has_its_default_in_old_rows() {
        source("create table t (id int primary key, v varchar(3));\ninsert into t values (1, 'abc')");
        copy.source.set("poll.interval.ms=10");
        copy.run();
        source("""
                drop table t;
                create table t (id bigint primary key, v varchar(30), tier varchar(9) default 'basic' not null);
                insert into t values (5000000000, 'a longer text', 'gold')""");
        copy.run();

        assertThat(rows("select * from t order by id")).containsExactly("1 abc basic", "5000000000 a longer text gold");
    }

    @Test
    void a_dropped_or_emptied_table_is_written_again() {
        copy.add("t", 1, Schema.INT32_SCHEMA, 7).write();
        target("drop table t");
        copy.add("t", 2, Schema.INT32_SCHEMA, 8).write();
        assertThat(rows("select v from t order by id")).containsExactly("7", "8");

        target("delete from t");
        copy.write();

        assertThat(rows("select v from t order by id")).containsExactly("7", "8");
        assertThat(copy.warnings.lines()).hasSize(2).allMatch(line -> line.contains("is written again"));
    }

    @Test
    void an_emptied_table_without_a_key_is_only_reported_once() {
        source("create table log (line varchar(9));\ninsert into log values ('a')");
        copy.run();
        target("delete from log");
        copy.write();
        copy.write();

        assertThat(rows("select line from log")).isEmpty();
        assertThat(copy.warnings.lines()).singleElement().asString().contains("log was emptied", "--fresh");
    }

    @Test
    void fields_that_differ_in_case_share_their_column() {
        target("create table t (id int primary key, town varchar(9))");
        Schema schema = SchemaBuilder.struct()
                .field("id", Schema.INT32_SCHEMA)
                .field("town", Schema.OPTIONAL_STRING_SCHEMA)
                .field("Town", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        copy.add("t", null, null, schema, new Struct(schema).put("id", 1).put("town", "Oslo"), null);
        copy.add("t", null, null, schema, new Struct(schema).put("id", 2).put("Town", "Bern"), null);
        copy.add(
                "t",
                null,
                null,
                schema,
                new Struct(schema).put("id", 3).put("Town", "Bern").put("town", "Oslo"),
                null);

        assertThatThrownBy(copy::write).hasMessageContaining("'town' and 'Town'");
        assertThat(rows("select town from t order by id")).containsExactly("Oslo", "Bern");
    }

    @Test
    void all_mismatches_are_found_before_the_first_row() {
        source(SHOP);
        target("""
                create table customers (id bigint primary key, email int, region varchar(9) not null);
                create table orders (id bigint primary key, note varchar(9) not null)""");
        copy.source.set("table.patterns=customers,orders");

        assertThat(copy.read().check())
                .filteredOn(line -> !line.startsWith("warning: "))
                .satisfiesExactly(
                        line -> assertThat(line).contains("'region'", "customers", "give it a default"),
                        line -> assertThat(line).contains("'note'", "orders"));
        assertThat(rows("select * from customers")).isEmpty();
    }

    @Test
    void a_copy_that_has_run_has_no_mismatch() {
        source(SHOP + "insert into refunds values (1, 'x')");
        assertThat(copy.read().check()).isEmpty();
        copy.write();
        assertThat(copy.check()).isEmpty();
    }

    @Test
    void a_foreign_key_that_the_copied_rows_break_is_listed() {
        assumeConstraints();
        assumeTrue(kind != TestDatabase.SQLITE, "SQLite gets its keys before the load, and does not enforce them");
        source("""
                create table parents (id int primary key);
                create table children (id int primary key, parent int, constraint to_parent foreign key (parent) references parents (id));
                insert into parents values (1), (2);
                insert into children values (1, 2)""");
        copy.read().topics.get("parents").remove(1);
        copy.write();

        assertThat(rows("select * from children")).containsExactly("1 2");
        assertThat(copy.warnings.lines())
                .singleElement()
                .asString()
                .startsWith("note: Left out in the target:\nforeign key to_parent (");
    }

    @Test
    void a_column_of_times_becomes_text_for_a_value_that_is_no_time() {
        copy.add("t", 1, ConnectTypes.builder(LogicalType.MICRO_TIME).build(), 3_601_000_000L);
        copy.add("t", 2, Schema.STRING_SCHEMA, "-999:00:00").write();

        assertThat(rows("select v from t order by id"))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("01:00:01"),
                        second -> assertThat(second).isEqualTo("-999:00:00"));
    }

    @Test
    void a_second_load_may_pass_through_rows_that_break_a_key() {
        source(SHOP);
        copy.run();
        loadSwappedEmails();

        assertThat(rows("select email from customers order by id")).containsExactly("b@example.org", "a@example.org");
        assertShopWorks();
        assertThat(copy.warnings.lines())
                .filteredOn(line -> line.contains("in the target"))
                .isEqualTo(
                        kind == TestDatabase.DUCKDB
                                ? List.of("note: Left out in the target:\nindex orders_by_total")
                                : List.of());
    }

    /** Loads the customers a second time, after the two have swapped their addresses. */
    private void loadSwappedEmails() {
        source("""
                update customers set email = 'x@example.org' where id = 2;
                update customers set email = 'b@example.org' where id = 1;
                update customers set email = 'a@example.org' where id = 2""");
        copy.source.offsets.clear();
        copy.run();
    }

    @Test
    void a_key_that_the_database_has_refused_to_drop_is_dropped_at_the_next_attempt() {
        assumeConstraints();
        assumeTrue(kind != TestDatabase.SQLITE, "SQLite drops a key that a foreign key needs");
        source(SHOP);
        copy.run();
        target("create table letters (email varchar(40), foreign key (email) references customers (email))");
        assertThatThrownBy(this::loadSwappedEmails).isInstanceOf(ConnectException.class);

        target("drop table letters");
        copy.write();

        assertThat(rows("select email from customers order by id")).containsExactly("b@example.org", "a@example.org");
        assertShopWorks();
    }

    @Test
    void a_key_that_the_rest_of_a_deleted_row_breaks_is_listed_until_that_row_is_gone() {
        source(SHOP);
        copy.run();
        source("delete from orders where customer = 2;\n"
                + "delete from customers where id = 2;\ninsert into customers (id, email) values (9, 'b@example.org')");
        copy.source.offsets.clear();
        copy.run();

        assertThat(rows("select id from customers order by id")).containsExactly("1", "2", "9");
        assertThat(copy.warnings.lines()).anyMatch(line -> line.startsWith("note: Left out in the target:\nunique"));

        target("delete from customers where id = 2;\ndelete from orders where customer = 2");
        copy.write();
        assertThatThrownBy(() -> target("update customers set email = 'same'")).isInstanceOf(JdbiException.class);
    }

    @Test
    void a_copy_with_another_name_completes_the_tables_of_one_that_has_failed() {
        source(SHOP);
        copy.read().write(Sink.Host.JVM, task -> {});
        copy.sink.put("name", "other");
        copy.write();

        assertShopWorks();
    }

    @Test
    void a_table_that_was_emptied_for_a_new_topic_gets_no_warning() {
        source("create table log (line varchar(9));\ninsert into log values ('a')");
        copy.run();
        target("delete from log");
        copy.topicId = "second";
        copy.write(Sink.Host.JVM, task -> task.put(copy.topics.get("log")));

        assertThat(rows("select line from log")).containsExactly("a");
        assertThat(copy.warnings.lines()).isEmpty();
    }

    @Test
    void a_column_becomes_text_with_its_field_though_its_type_could_read_that_text() {
        copy.add("days", 1, ConnectTypes.builder(LogicalType.DATE).build(), 1)
                .add("days", 2, Schema.STRING_SCHEMA, "01/02/03");
        copy.add("flags", 1, Schema.BOOLEAN_SCHEMA, true).add("flags", 2, Schema.STRING_SCHEMA, "False");
        String id = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";
        copy.add("ids", 1, ConnectTypes.builder(LogicalType.UUID).build(), id).add("ids", 2, Schema.STRING_SCHEMA, id);

        copy.write();

        assertThat(rows("select v from days order by id")).containsExactly("1970-01-02", "01/02/03");
        assertThat(rows("select v from flags where id = 2")).containsExactly("False");
        assertThat(rows("select v from ids where id = 2")).containsExactly(id);
    }

    @Test
    void a_field_of_text_without_values_leaves_its_column_alone() {
        copy.add("t", 1, Schema.OPTIONAL_INT32_SCHEMA, 7)
                .add("t", 2, Schema.OPTIONAL_STRING_SCHEMA, null)
                .write();

        assertThat(rows("select v + 1 from t order by id")).containsExactly("8", "null");
        assertThat(copy.warnings.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bigint", "varchar(20)"})
    void both_columns_of_a_foreign_key_grow(String wider) {
        String tables = """
                create table parents (id KIND primary key);
                create table children (id int primary key, parent KIND, constraint to_parent foreign key (parent) references parents (id));
                """;
        source(tables.replace("KIND", "int") + "insert into parents values (1);\ninsert into children values (1, 1)");
        copy.run();
        source("drop table children;\ndrop table parents;\n" + tables.replace("KIND", wider)
                + "insert into parents values ('5000000000');\ninsert into children values (2, '5000000000')");
        copy.source.offsets.clear();

        copy.run();

        assertThat(rows("select parent from children order by id")).containsExactly("1", "5000000000");
        assumeConstraints();
        if (kind == TestDatabase.SQLITE) {
            target("pragma foreign_keys = on");
        }
        assertThatThrownBy(() -> target("insert into children values (3, '3')")).isInstanceOf(JdbiException.class);
    }

    @Test
    void a_date_for_a_column_of_numbers_is_found_before_the_first_row() {
        target("create table t (id int primary key, v int)");
        copy.add("t", 1, ConnectTypes.builder(LogicalType.CONNECT_DATE).build(), Date.from(Instant.EPOCH));

        assertThat(copy.check()).singleElement().asString().contains("'v'", "its field is date");
    }

    @Test
    void a_key_that_is_longer_than_that_of_the_table_is_found_before_the_first_row() {
        source("create table t (id int, lang int, primary key (id, lang));\ninsert into t values (1, 1)");
        target("create table t (id int primary key, lang int)");

        assertThat(copy.read().check()).singleElement().asString().contains("[id, lang]");
    }

    @Test
    void a_mirror_deletes_just_one_of_the_equal_rows_of_a_table_without_a_key() {
        source(
                "create table t (page varchar(9), code char(4), part float4, price decimal(8, 2), seen timestamp(3), flag boolean, doc json, gap int)");
        Stream.of("a", "A", "A")
                .forEach(page -> source("insert into t values ('" + page
                        + "', 'x', 9.8, 1.50, '2024-03-01 10:00:00.123', true, '{\"b\": 1, \"a\": [2]}', null)"));
        copy.run();
        SinkRecord upper = copy.topics.get("t").get(2);
        IntConsumer delete = equalRows -> {
            copy.add(
                    "t",
                    Schema.STRING_SCHEMA,
                    "made up",
                    null,
                    null,
                    new ConnectHeaders()
                            .addString(Mirror.KEYLESS, "t")
                            .add(Mirror.ROW, upper.value(), upper.valueSchema())
                            .addInt(Mirror.EQUAL_ROWS, equalRows));
            copy.write();
        };

        delete.accept(1);
        assertThat(rows("select page from t")).containsExactlyInAnyOrder("a", "A");
        delete.accept(1); // Of a row that compaction has removed before this sink read it.
        assertThat(rows("select page from t")).containsExactlyInAnyOrder("a", "A");
        delete.accept(0);
        assertThat(rows("select page from t")).containsExactly("a");
    }

    @Test
    void the_columns_of_an_emptied_table_still_grow() {
        copy.add("t", 1, Schema.INT32_SCHEMA, 7).write();
        target("delete from t");

        copy.add("t", 2, Schema.STRING_SCHEMA, "01067").write();

        assertThat(rows("select v from t order by id")).containsExactly("7", "01067");
    }

    @Test
    void columns_grow_though_they_have_a_default_or_an_index() {
        copy.close();
        copy = new Copy(TestDatabase.H2.newDatabase() + ";DATABASE_TO_LOWER=TRUE", newDatabase());
        execute(
                copy.from,
                "create table t (id int primary key, level boolean default false, zip int);\ncreate index t_zip on t (zip);\ninsert into t values (1, true, 10115)");
        copy.source.set("poll.interval.ms=10");
        copy.run();
        execute(
                copy.from,
                "alter table t alter level type int;\nalter table t alter zip type varchar;\ninsert into t values (2, 400, '01067')");

        copy.run();

        assertThat(rows("select level + 0, zip from t order by id")).containsExactly("1 10115", "400 01067");
    }

    @Test
    void a_copy_with_another_name_warns_that_rows_without_a_key_may_double() {
        source("create table log (line varchar(9));\ninsert into log values ('a');\ncreate table unused (id "
                + (kind == TestDatabase.DUCKDB ? "int)" : "SERIAL)"));
        copy.run();
        assertThat(copy.warnings.lines()).isEmpty();
        copy.sink.put("name", "other");

        copy.write();

        assertThat(copy.warnings.lines()).singleElement().asString().contains("log has no key", "they double");
    }

    @Test
    void the_foreign_keys_of_a_copy_pass_no_delete_of_a_mirror_on() {
        source(SHOP);
        copy.run();
        SinkRecord second = copy.topics.get("customers").get(1);

        copy.add("customers", second.keySchema(), second.key(), null, null, second.headers());
        copy.write();

        assertThat(rows("select id from customers")).containsExactly("1");
        assertThat(rows("select id from orders")).hasSize(3);
    }
}
