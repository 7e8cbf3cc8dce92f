package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresSourceTest extends ConcurrentSourceSuite {

    private static final String UUID_TEXT = "0190a6f0-7c1e-7000-8000-000000000001";

    PostgresSourceTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void waits_with_no_right_but_select_for_a_transaction_that_has_not_written_yet() {
        sql(
                "create table orders (id int primary key, changed timestamptz not null default now())",
                "create table secret (id int primary key)",
                "create user source_reader",
                "grant select on orders to source_reader");
        source.set(
                        "connection.url=" + url.replace("user=postgres", "user=source_reader"),
                        "mode=timestamp",
                        "timestamp.column.name=changed")
                .start()
                .readAll();
        try (Handle slow = session()) {
            slow.begin().execute("select 1");
            sql("insert into orders values (2)");
            assertThat(source.readWhileHeldBack()).isEmpty();
            slow.execute("insert into orders values (1)");
            slow.commit();
        }
        assertThat(ids(source.read(2))).containsExactly(1, 2);
    }

    @Test
    void waits_for_a_transaction_that_has_only_drawn_a_number() {
        sql("create table orders (id serial primary key)", "insert into orders default values");
        source.set("mode=incrementing").start().readAll();
        try (Handle slow = session()) {
            slow.begin().execute("select nextval('orders_id_seq')");
            sql("insert into orders default values");
            assertThat(source.readWhileHeldBack()).isEmpty();
            slow.execute("insert into orders values (currval('orders_id_seq'))");
            slow.commit();
        }
        assertThat(ids(source.read(2))).containsExactly(2, 3);
    }

    @Test
    void pages_by_uuids_and_bytes_in_a_table_with_an_odd_name() {
        sql(
                "create table \"a \"\"b?\" (id int, u uuid, \"b?\" bytea, primary key (u, \"b?\"))",
                "insert into \"a \"\"b?\" values (2, '%1$s', '\\xff'), (1, '%1$s', '\\x00')".formatted(UUID_TEXT));
        source.set("mode=bulk", "poll.interval.ms=-1", "batch.max.rows=1");
        List<SourceRecord> records = readWithRestarts(2);
        assertThat(ids(records)).containsExactly(1, 2);
        assertThat(records.get(0).topic()).isEqualTo("a__b_");
    }

    @Test
    void goes_on_at_an_offset_of_the_widely_used_source() {
        sql(
                "create table orders (id int primary key, changed timestamp not null)",
                "insert into orders select n, '2024-03-01 10:00:00.123456' from generate_series(1, 3) n");
        source.offsets.put(
                Map.of("protocol", "1", "table", "public.orders"),
                Map.of("timestamp", 1709283600123L, "timestamp_nanos", 123456000L, "incrementing", 2L));
        source.set("mode=timestamp+incrementing", "timestamp.column.name=changed", "db.timezone=Europe/Berlin");
        assertThat(ids(source.start().readAll())).containsExactly(3);
    }

    @Test
    void keeps_tables_of_one_name_in_two_schemas_apart() {
        sql("create schema old", "create table orders as select 1 id", "create table old.orders as select 2 id");
        source.set("mode=bulk", "poll.interval.ms=-1").start();
        assertThatThrownBy(source::readAll).hasMessageContaining("would share the topic orders");
        assertThat(source.set("topic.name.format=${schema}.${table}").start().readAll())
                .extracting(SourceRecord::topic)
                .containsExactly("old.orders", "public.orders");
    }

    @Test
    void cancels_a_query_that_takes_too_long() {
        source.set(
                        "mode=bulk",
                        "topic.prefix=a",
                        "query=select pg_sleep(60)",
                        "query.timeout.ms=1000",
                        "query.retry.attempts=0")
                .start();
        assertThatThrownBy(source::readAll).hasMessageContaining("given up after 0 retries");
    }
}
