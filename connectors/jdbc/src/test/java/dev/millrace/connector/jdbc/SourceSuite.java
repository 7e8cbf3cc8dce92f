package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSource.field;
import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.KeyColumn;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour of the source on every database. */
abstract class SourceSuite extends SourceFixture {

    SourceSuite(TestDatabase kind) {
        super(kind);
    }

    @Test
    void follows_the_primary_key_from_its_lowest_value() {
        sql("create table orders (id int primary key)", "insert into orders values (7), (-5), (0), (10), (9)");
        source.set("mode=incrementing", "batch.max.rows=2");
        assertThat(ids(readWithRestarts(5))).containsExactly(-5, 0, 7, 9, 10);
        sql("insert into orders values (11), (20)");
        assertThat(ids(source.read(2))).containsExactly(11, 20);
    }

    @ParameterizedTest
    @CsvSource({
        "'decimal(20, 0)', 9, 10, 9007199254740993",
        "'decimal(5, 2)', 9.5, 10, 10.25",
        "varchar(9), 01A, 01B, 02"
    })
    void follows_decimals_and_text(String type, String first, String second, String third) {
        sql(
                "create table orders (id int, number " + type + ")",
                "insert into orders values (3, '%s'), (1, '%s'), (2, '%s')".formatted(third, first, second));
        source.set("mode=incrementing", "incrementing.column.name=Number", "batch.max.rows=1");
        assertThat(ids(readWithRestarts(3))).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"timestamp, primary key", "timestamp, ''", "timestamp+incrementing, ''"})
    void reads_equal_null_and_early_timestamps_once(String mode, String key) {
        sql("create table orders (id int " + key + ", changed MOMENT)", """
                insert into orders values (1, '2024-03-01 10:00:00.000001'), (2, '2024-03-01 10:00:00.000001'), (3, null),
                  (4, '2024-03-01 10:00:00.000001'), (5, '1970-01-01 00:00:00'), (6, '1931-05-01 00:00:00'), (7, null),
                  (8, '2024-03-01 10:00:00.000001'), (9, '2024-03-01 10:00:00.000002'), (10, null)""");
        source.set("mode=" + mode, "timestamp.column.name=changed", "incrementing.column.name=id", "batch.max.rows=2");
        assertThat(ids(readWithRestarts(10)))
                .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
                .containsSubsequence(6, 5, 1, 9);
    }

    @Test
    void reads_a_new_row_without_a_timestamp_and_its_change() {
        sql("create table orders (id SERIAL, state varchar(9), changed MOMENT)");
        source.set("mode=timestamp", "timestamp.column.name=changed").start().readAll();
        sql("insert into orders (state) values ('new')");
        assertThat(source.read(1)).extracting(record -> field(record, "state")).containsExactly("new");
        sql("update orders set state = 'paid', changed = NOW");
        assertThat(source.read(1)).extracting(record -> field(record, "state")).containsExactly("paid");
    }

    @Test
    void takes_the_first_timestamp_that_is_not_null_and_leaves_the_future_for_later() {
        sql("create table orders (id int primary key, changed MOMENT, created MOMENT)", """
                insert into orders values (1, '2024-03-03 00:00:00', '2020-01-01 00:00:00'), (2, null, '2024-03-02 00:00:00'),
                  (3, null, '2020-01-01 00:00:00'), (4, '2999-01-01 00:00:00', null)""");
        source.set(
                "mode=timestamp",
                "timestamp.columns.mapping=.*ord.*:[changed|created]",
                "timestamp.initial=1709251200000");
        assertThat(ids(source.start().readAll())).containsExactly(2, 1);
    }

    @Test
    void copies_a_table_once_by_a_key_of_several_columns() {
        sql(
                "create table stock (id int, shop varchar(9), since date, primary key (shop, since))",
                "insert into stock values (3, 'b', '2024-01-01'), (2, 'a''?', '2024-01-02'), (1, 'a''?', '2024-01-01')");
        source.set("mode=bulk", "poll.interval.ms=-1", "batch.max.rows=1", "pk.mode=record_key");
        List<SourceRecord> records = readWithRestarts(3);
        assertThat(ids(records)).containsExactly(1, 2, 3);
        Struct key = (Struct) records.get(2).key();
        assertThat(key.schema().fields())
                .extracting(part -> key.get(part))
                .containsExactly("b", at("2024-01-01T00:00:00Z"));
    }

    @Test
    void tasks_share_a_table_by_its_number_and_leave_the_others_to_the_first() {
        sql(
                "create table shops (id int primary key)",
                "insert into shops values (-4), (0), (1), (2), (3), (5), (1013)",
                "create table orders (id int primary key, shop int, foreign key (shop) references shops (id))",
                "insert into orders values (20, 1), (21, 1)",
                "create table notes (id int)",
                "insert into notes values (31)");
        source.set("mode=auto", "poll.interval.ms=-1", "batch.max.rows=1", "table.shared=true", "task.count=2");

        source.set("task.index=1");
        assertThat(ids(readWithRestarts(3))).containsExactly(1, 3, 5);
        source.set("task.index=0");
        assertThat(ids(readWithRestarts(7))).containsExactlyInAnyOrder(-4, 0, 2, 1013, 20, 21, 31);
        assertThatThrownBy(() -> source.set("task.count=1").start().readAll())
                .hasMessageContaining("it was begun by 2 tasks, and can't be continued by 1");
    }

    @Test
    void names_the_column_of_a_key_that_is_a_single_value() {
        sql("create table orders (number int primary key)", "insert into orders values (7)");
        SourceRecord record = source.set("mode=incrementing", "pk.mode=record_key")
                .start()
                .read(1)
                .get(0);
        assertThat(record.key()).hasToString("7");
        assertThat(KeyColumn.of(record)).isEqualToIgnoringCase("number");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bulk", "incrementing"})
    void reads_parents_to_their_end_before_their_children(String mode) {
        sql(
                "create table shops (id int primary key, owner int, foreign key (owner) references shops (id))",
                "create table orders (id int primary key, shop int, foreign key (shop) references shops (id))",
                "create table items (id int primary key, part int, foreign key (part) references orders (id))",
                "insert into shops values (1, null)",
                "insert into shops values (2, 1), (3, 1)",
                "insert into orders values (4, 3), (5, 3), (6, 3)",
                "insert into items values (7, 6), (8, 6)");
        source.set("mode=" + mode, "poll.interval.ms=-1", "batch.max.rows=1");
        assertThat(ids(readWithRestarts(8))).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void estimates_the_rows_that_remain_of_a_copy() {
        sql("create table orders (id int primary key)");
        for (int id = 0; id < 30; id++) {
            sql("insert into orders values (" + id + ")");
        }
        sql(url.matches("jdbc:(mariadb|mysql):.*") ? "analyze table orders" : "analyze");
        source.set("mode=bulk", "poll.interval.ms=-1", "batch.max.rows=1", "table.whitelist=orders")
                .start()
                .read(5);
        assertThat(source.remainingRecords()).as("the task reads ahead").isBetween(22L, 26L);
        source.readAll();
        assertThat(source.remainingRecords()).isZero();
    }

    @Test
    void names_the_row_in_the_offset_that_ends_a_round() {
        sql("create table orders (id int primary key)", "insert into orders values (6), (7)");
        SourceRecord last =
                source.set("mode=bulk", "poll.interval.ms=-1").start().readAll().get(1);
        assertThat(last.sourceOffset().containsValue(7L)).isTrue();
        new JdbcSourceConnector().alterOffsets(source.settings, Map.of(last.sourcePartition(), last.sourceOffset()));
        assertThat(ids(source.set("poll.interval.ms=0").start().read(2))).containsExactly(6, 7);
    }

    @ParameterizedTest
    @CsvSource({"'primary key (sensor, seen)', ''", "'unique (sensor, seen)', 'sensor,seen'"})
    void changes_no_key(String constraint, String keyFields) {
        sql("create table ticks (sensor int, seen MOMENT, changed MOMENT, " + constraint + ")", """
                insert into ticks values (1, '2024-03-01 10:00:00', null), (1, '2024-03-01 10:00:00.0001', '2024-03-01 10:00:00.0001'),
                  (1, '2024-03-31 02:30:00', null), (1, '2024-03-31 03:30:00', null)""");
        source.set("mode=bulk", "poll.interval.ms=-1", "db.timezone=Europe/Berlin", "pk.fields=" + keyFields);
        List<SourceRecord> records = source.start().readAll();
        assertThat(records)
                .extracting(record -> field(record, "seen"))
                .satisfiesExactly(
                        seen -> assertThat(seen).isEqualTo(at("2024-03-01T09:00:00Z")),
                        seen -> assertThat(seen).isEqualTo("2024-03-01T09:00:00.000100Z"),
                        seen -> assertThat(seen).asString().startsWith("2024-03-31 02:30:00"),
                        seen -> assertThat(seen).isEqualTo(at("2024-03-31T01:30:00Z")));
        assertThat(field(records.get(1), "changed")).isEqualTo(at("2024-03-01T09:00:00Z"));
        assertThat(warnings.lines()).hasSize(3).allMatch(line -> line.contains(Sample.EXACT));
    }

    @Test
    void repeats_a_query_in_its_own_order() {
        sql("create table orders (id int)", "insert into orders values (1), (2), (2)");
        source.set("mode=bulk", "topic.prefix=all", "query=select id from orders order by id desc;");
        assertThat(ids(source.start().read(6))).containsExactly(2, 2, 1, 2, 2, 1);
    }

    @Test
    void follows_a_join_with_a_condition_and_several_rows_for_an_id() {
        sql(
                "create table orders (id int primary key)",
                "create table items (order_id int, item varchar(9) not null)",
                "insert into orders values (1), (2), (3), (4)",
                "insert into items values (1, 'a'), (1, 'b'), (1, 'c'), (4, 'd')");
        source.set(
                "mode=incrementing",
                "incrementing.column.name=o.id",
                "topic.prefix=joined",
                "batch.max.rows=1",
                "query=select o.id, item from orders o left join items on order_id = o.id where o.id <> 2 -- isn't <it> :so?");
        List<SourceRecord> records = readWithRestarts(5);
        assertThat(ids(records)).containsExactly(1, 1, 1, 3, 4);
        assertThat(records).extracting(SourceRecord::topic).containsOnly("joined");
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary key", ""})
    void reads_large_rows_in_parts(String key) {
        sql("create table texts (id int " + key + ", body text)");
        database.useTransaction(handle -> IntStream.range(0, 160)
                .forEach(id -> handle.execute("insert into texts values (?, ?)", id, "x".repeat(60_000))));
        List<SourceRecord> records =
                source.set("mode=bulk", "poll.interval.ms=-1").start().read(1);
        assertThat(records).hasSizeLessThan(160);
        records.addAll(source.readAll());
        assertThat(ids(records)).hasSize(160).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"table.whitelist=texts", "query=select * from texts order by id"})
    void reads_wide_rows_among_narrow_ones_in_order(String input) {
        List<Integer> lengths = List.of(3_000_000, 0, 1_500, 2_097_152, 3_000_001, 70_000, 1, 3_000_002);
        sql("create table texts (id int primary key, body LONGTEXT)");
        IntStream.range(0, lengths.size())
                .forEach(id -> database.execute("insert into texts values (?, ?)", id, "x".repeat(lengths.get(id))));
        source.set("mode=bulk", "poll.interval.ms=-1", "topic.prefix=a", input);
        assertThat(source.start().readAll())
                .extracting(record -> field(record, "body").toString().length())
                .isEqualTo(lengths);
    }

    @Test
    void finds_new_tables_and_columns_and_outlives_a_dropped_table() {
        sql(
                "create table orders (id int primary key)",
                "create table notes (note text)",
                "insert into orders values (1)");
        source.set("mode=incrementing", "table.poll.interval.ms=50", "topic.prefix=shop.")
                .start()
                .read(1);
        sql("drop table orders", "create table bills (id int primary key)", "insert into bills values (2)");
        assertThat(source.read(1).get(0).topic()).isEqualToIgnoringCase("shop.bills");
        sql("alter table bills add column note varchar(9)", "insert into bills values (3, 'new')");
        assertThat(field(source.read(1).get(0), "note")).isEqualTo("new");
    }

    @Test
    void reads_a_view_that_is_named() {
        sql(
                "create table orders (id int)",
                "insert into orders values (1), (2)",
                "create view late as select id from orders where id > 1");
        source.set("mode=incrementing", "table.whitelist=Late", "pk.fields=id");
        assertThat(ids(source.start().readAll())).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({
        "table.whitelist=ordres, 'no table [ordres]'",
        "incrementing.column.name=nmber, 'choose one of [id, number]'",
        "incrementing.column.name=number, rows with null",
        "query=select nmber from orders, the query can't be read"
    })
    void names_the_setting_that_does_not_fit_the_database(String setting, String message) {
        sql("create table orders (id int primary key, number int)", "insert into orders values (1, null)");
        source.set("mode=incrementing", "topic.prefix=a", setting).start();
        assertThatThrownBy(source::readAll)
                .isInstanceOf(ConnectException.class)
                .message()
                .containsIgnoringCase(message)
                .hasLineCount(1);
    }

    @Test
    void masked_values_are_in_no_record_or_offset_and_a_reading_goes_on_behind_a_hashed_key() {
        sql(
                "create table people (email varchar(20) primary key, notes varchar(20), n decimal(5, 2), m int)",
                "insert into people values ('MARK1', 'MARK2', 7, 7), ('MARK3', 'MARK4', null, 8), ('MARK5', null, 0, 0)");
        source.set("mode=auto", "pk.mode=auto", "poll.interval.ms=-1", "batch.max.rows=1", "table.description=true");
        source.set("hash.key=key", "table.hash.people=email,n,m", "table.without.people=notes");

        List<SourceRecord> records = readWithRestarts(3);

        assertThat(records).hasSize(3).noneMatch(record -> record.toString().contains("MARK"));
        SourceRecord first = records.getFirst();
        assertThat(first.key())
                .isEqualTo("f4c62538e473713268fabbddb99fec2fb22dfce2bdd6903d97700a0cfefde983")
                .isEqualTo(field(first, "email"));
        assertThat(first.valueSchema().fields()).hasSize(3);
        assertThat(field(first, "n")).isEqualTo(field(first, "m"));
        assertThat(field(records.get(1), "n")).isNull();
    }

    @Test
    void a_mask_that_can_not_be_applied_lets_no_row_pass() {
        sql("create table clients (id int primary key, notes varchar(9))", "insert into clients values (1, 'a')");
        source.set("mode=auto", "poll.interval.ms=-1", "table.without.clients=noets");
        assertThatThrownBy(() -> source.start().readAll()).hasMessageContaining("has no column 'noets'");

        source.set("table.without.clients=id");
        assertThatThrownBy(() -> source.start().readAll()).hasMessageContaining("is needed for the key");

        source.settings.remove("table.without.clients");
        source.set("table.without.customers=notes");
        assertThatThrownBy(() -> source.start().readAll()).hasMessageContaining("may have been renamed");
    }

    @Test
    void a_copy_of_a_masked_table_is_read_only_when_it_is_named() {
        sql(
                "create table clients (id int primary key, city varchar(9), notes varchar(9))",
                "create table clients_old (id int primary key, notes varchar(9))",
                "insert into clients_old values (1, 'a')");
        source.set("mode=auto", "poll.interval.ms=-1", "table.without.clients=notes");
        assertThatThrownBy(() -> source.start().readAll()).hasMessageContaining("looks like a copy of");

        source.set("table.whitelist=clients,clients_old");
        assertThat(ids(source.start().readAll())).containsExactly(1);
    }
}
