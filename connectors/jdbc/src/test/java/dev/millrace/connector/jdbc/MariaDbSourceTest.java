package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;
import static dev.millrace.connector.jdbc.TestSource.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MariaDbSourceTest extends ConcurrentSourceSuite {

    MariaDbSourceTest() {
        super(TestDatabase.MARIADB);
    }

    @Test
    void reads_each_type() {
        sql("set sql_mode = ''");
        assertArrive(
                new Sample("boolean", "true", true),
                new Sample("tinyint(1)", "5", 5L, OTHER_TYPE),
                new Sample("bit(1)", "1", true),
                new Sample("bit(9)", "257", new byte[] {1, 1}),
                new Sample("tinyint", "-1", (byte) -1),
                new Sample("tinyint unsigned", "255", (short) 255),
                new Sample("smallint unsigned", "65535", 65535),
                new Sample("mediumint", "3", 3),
                new Sample("int", "3", 3),
                new Sample("int unsigned", "4294967295", 4294967295L),
                new Sample("bigint", "4", 4L),
                new Sample("bigint unsigned", "18446744073709551615", new BigDecimal("18446744073709551615")),
                new Sample("float", "1.1", 1.1f),
                new Sample("float", "1234567.875", 1234567.875f),
                new Sample("float", "48.858372", 48.858372f),
                new Sample("float(9, 2)", "0.125", 0.12f),
                new Sample("float", "1e-45", Float.MIN_VALUE),
                new Sample("double", "-1.7976931348623157e308", -Double.MAX_VALUE),
                new Sample("decimal(65, 30)", "-0.000000000000000000000000000001", new BigDecimal("-1e-30")),
                new Sample("tinyint(1) unsigned", "255", 255L, OTHER_TYPE),
                new Sample("int(9) zerofill", "8", 8L),
                new Sample("mediumint unsigned", "16777215", 16777215),
                new Sample("bit(64)", "~0", new byte[] {-1, -1, -1, -1, -1, -1, -1, -1}),
                new Sample("year", "0", (short) 0),
                new Sample("longtext charset latin1", "'ü'", "ü"),
                new Sample("longtext charset utf8mb4", "_utf8mb4 x'efbfbd'", "\uFFFD"),
                new Sample("longblob", "x'00ff'", new byte[] {0, -1}),
                new Sample("point", "point(0, 0)", HexFormat.of().parseHex("000000000101" + "00".repeat(19))),
                new Sample("inet6", "'::1'", "::1"),
                new Sample("uuid", "'0190a6f0-7c1e-4000-8000-000000000001'", "0190a6f0-7c1e-4000-8000-000000000001"),
                new Sample("time", "'24:00'", "24:00:00", OTHER_TYPE),
                new Sample("time(6)", "'10:00:01.000001'", at("1970-01-01T10:00:01Z"), EXACT),
                new Sample("datetime", "'2024-03-00 10:00'", "2024-03-00 10:00:00", OTHER_TYPE),
                new Sample("datetime(6)", "'9999-12-31 23:59:59.999999'", at("9999-12-31T14:59:59.999Z"), EXACT),
                new Sample("timestamp(3) null", "0", null, EXACT),
                new Sample("double", "1.1", 1.1),
                new Sample("decimal(4, 2) unsigned", "99.9", new BigDecimal("99.90")),
                new Sample("text charset utf8mb4", "'ü😀'", "ü😀"),
                new Sample("varchar(9) collate utf8mb4_bin", "'a'", "a"),
                new Sample("blob", "x'00ff'", new byte[] {0, -1}),
                new Sample("binary(2)", "x'00ff'", new byte[] {0, -1}),
                new Sample("enum('a', 'b')", "'b'", "b"),
                new Sample("set('a', 'b')", "'a,b'", "a,b"),
                new Sample("json", "'[1]'", "[1]"),
                new Sample("year", "2024", (short) 2024),
                new Sample("date", "'1500-02-28'", at("1500-02-28T00:00:00Z")),
                new Sample("date", "'0000-00-00'", null, EXACT),
                new Sample("date", "'2024-03-00'", "2024-03-00", OTHER_TYPE),
                new Sample("time(3)", "'10:00:01.5'", at("1970-01-01T10:00:01.5Z")),
                new Sample("time", "'-100:00:00'", "-100:00:00", OTHER_TYPE),
                new Sample("datetime(3)", "'2024-03-10 02:30:00.25'", at("2024-03-09T17:30:00.25Z")),
                new Sample("datetime(3)", "'2024-03-01 09:00:00.001'", at("2024-03-01T00:00:00.001Z")),
                new Sample("time(3)", "'10:00:01.001'", at("1970-01-01T10:00:01.001Z")),
                new Sample("datetime", "'0000-00-00'", null, EXACT),
                new Sample("datetime", "'1000-01-01 09:18:59'", at("1000-01-01T00:00:00Z")),
                new Sample("timestamp null", "'2024-03-10 02:30'", at("2024-03-10T02:30:00Z")));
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
