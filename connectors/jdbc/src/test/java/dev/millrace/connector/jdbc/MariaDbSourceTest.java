package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.SampledSuite;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@SampledSuite(value = 5, always = "holds_rows_back_until_an_earlier_transaction_ends")
class MariaDbSourceTest extends ConcurrentSourceSuite {

    MariaDbSourceTest() {
        super(TestDatabase.MARIADB);
    }

    @Test
    void reads_floats_of_a_query_as_stored_and_in_its_order() {
        sql("create table places (id int, x float)", "insert into places values (1, 48.858372), (2, 51.507351)");
        source.set(
                "mode=bulk",
                "poll.interval.ms=-1",
                "topic.prefix=a",
                "query=select x + 0 `?`, x from places order by id desc -- !");
        assertThat(source.start().readAll())
                .extracting(record -> TestSource.field(record, "x"))
                .containsExactly(51.507351f, 48.858372f);
    }

    @Test
    void reads_all_rows_whatever_limit_its_session_begins_with() {
        sql("create table notes (id int)", "insert into notes values (1), (2), (3)");
        source.set(
                "connection.url=" + url + "&sessionVariables=sql_select_limit=2", "mode=bulk", "poll.interval.ms=-1");

        assertThat(ids(source.start().readAll())).containsExactly(1, 2, 3);
    }

    @Test
    void has_an_optional_field_where_a_zero_date_is_null() {
        sql(
                "set sql_mode = ''",
                "create table days (first date primary key, last date not null)",
                "insert into days values (0, 0), ('2024-03-01', '2024-03-01')");
        List<SourceRecord> records =
                source.set("mode=bulk", "poll.interval.ms=-1").start().readAll();
        assertThat(TestSource.field(records.get(0), "first")).isEqualTo("0000-00-00");
        assertThat(TestSource.field(records.get(0), "last")).isNull();
        assertThat(records.get(1).valueSchema().fields())
                .extracting(field -> field.schema().isOptional())
                .containsExactly(false, true);
        source.offsets.clear();
        assertThat(TestSource.field(
                        source.set("timestamp.granularity=exact")
                                .start()
                                .readAll()
                                .get(0),
                        "last"))
                .isEqualTo("0000-00-00");
    }

    @Test
    void reads_zero_timestamps_once() {
        sql(
                "set sql_mode = ''",
                "create table orders (id int primary key, changed datetime not null, index (changed))",
                "insert into orders values (1, '2024-03-01'), (2, 0), (3, 0)");
        source.set("mode=timestamp", "timestamp.column.name=changed", "batch.max.rows=1");
        assertThat(ids(readWithRestarts(3))).containsExactly(2, 3, 1);
    }

    @Test
    void misses_no_row_of_a_table_with_an_enum_in_its_key() {
        sql(
                "create table sizes (id int, size enum('small', 'medium', 'large') primary key)",
                "insert into sizes values (1, 1), (2, 2), (3, 3)");
        source.set("mode=bulk", "poll.interval.ms=-1", "batch.max.rows=1");
        assertThat(ids(readWithRestarts(3))).containsExactly(1, 2, 3);
    }

    @Test
    void waits_for_a_statement_that_has_its_timestamp_and_waits_for_a_lock() {
        sql(
                "create table orders (id int primary key, changed timestamp(6) not null)",
                "insert into orders values (1, '2024-03-01')");
        source.set("mode=timestamp", "timestamp.column.name=changed").start().readAll();
        try (Handle locking = session();
                Handle slow = session()) {
            locking.begin().execute("select * from orders where id = 1 for update");
            CompletableFuture<?> update =
                    CompletableFuture.runAsync(() -> slow.execute("update orders set changed = now(6) where id = 1"));
            await().until(() -> database.select(
                            "select 1 from information_schema.processlist where info like 'update%'")
                    .mapToMap()
                    .findFirst()
                    .isPresent());
            sql("insert into orders values (2, now(6))");
            assertThat(source.readWhileHeldBack()).isEmpty();
            locking.commit();
            update.join();
        }
        assertThat(ids(source.read(2))).containsExactly(1, 2);
    }
}
