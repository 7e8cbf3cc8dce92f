package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SourceFixture.Sample.EXACT;
import static dev.millrace.connector.jdbc.SourceFixture.Sample.OTHER_TYPE;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Date;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SqliteSourceTest extends SourceSuite {

    SqliteSourceTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void reads_each_type() {
        Date moment = at("2024-03-01T09:00:00Z");
        assertArrive(
                new Sample("boolean", "1", true),
                new Sample("int", "3", 3L),
                new Sample("int", "'many'", "many", OTHER_TYPE),
                new Sample("real", "1.1", 1.1),
                new Sample("decimal(5, 2)", "9.9", new BigDecimal("9.90")),
                new Sample("decimal(5, 2)", "9.999", new BigDecimal("9.999000000000000000"), OTHER_TYPE),
                new Sample("numeric", "2e23", new BigDecimal("2e23").setScale(18)),
                new Sample("numeric", "1e999", Double.POSITIVE_INFINITY, OTHER_TYPE),
                new Sample("int", "-9223372036854775808", Long.MIN_VALUE),
                new Sample("int", "1.5", 1.5, OTHER_TYPE),
                new Sample("boolean", "2", 2L, OTHER_TYPE),
                new Sample("text", "cast(x'61ff' as text)", new byte[] {97, -1}, OTHER_TYPE),
                new Sample("text", "char(65533, 0, 97)", "\uFFFD\0a"),
                new Sample("blob", "x''", new byte[0]),
                new Sample("date", "'2023-02-30'", "2023-02-30", OTHER_TYPE),
                new Sample("time", "'24:00'", "24:00", OTHER_TYPE),
                new Sample("datetime", "'2024-03-01 10:00 CET'", "2024-03-01 10:00 CET", OTHER_TYPE),
                new Sample("datetime", "1709283600000000", 1709283600000000L, OTHER_TYPE),
                new Sample("datetime", "1709283600.0004", moment, EXACT),
                new Sample("datetime", "-1.5", at("1969-12-31T23:59:58.5Z")),
                new Sample("varchar(9)", "'ü😀'", "ü😀"),
                new Sample("blob", "x'00ff'", new byte[] {0, -1}),
                new Sample("", "'any'", "any"),
                new Sample("json", "'[1]'", "[1]"),
                new Sample("date", "'2024-03-01'", at("2024-03-01T00:00:00Z")),
                new Sample("time", "'10:00'", at("1970-01-01T10:00:00Z")),
                new Sample("datetime", "'2024-03-01 18:00:00'", moment),
                new Sample("datetime", "'2024-03-01T10:00:00+01:00'", moment),
                new Sample("datetime", "1709283600", moment),
                new Sample("datetime", "1709283600000", moment),
                new Sample("datetime", "julianday('2024-03-01 09:00')", moment));
    }

    @Test
    void declares_the_topic_of_an_empty_table() {
        sql("create table returns (id int primary key)");

        assertThat(source.set("mode=bulk", "poll.interval.ms=-1", "topic.prefix=shop_")
                        .start()
                        .readAll())
                .isEmpty();
        assertThat(source.declaredTopics()).isEqualTo("shop_returns");
    }

    @Test
    void reads_tables_whose_foreign_keys_form_a_cycle_or_lead_nowhere() {
        sql(
                "create table a (id int primary key, shop references Shops, lost references nowhere)",
                "create table shops (id int primary key, manager references staff)",
                "create table staff (id int primary key, shop references shops)",
                "insert into a (id) values (3)",
                "insert into shops (id) values (2)",
                "insert into staff (id) values (1)");
        assertThat(TestSource.ids(source.set("mode=incrementing").start().readAll()))
                .containsExactly(1, 2, 3);
    }

    @Test
    void sorts_timestamps_of_all_forms_by_time_and_reads_other_text_too() {
        sql("create table orders (id integer primary key, changed not null)", """
                insert into orders values (4, '2024-03-01 09:00:03'), (3, 1709283602), (2, 1709283601000), (1, '2024-03-01T09:00:00Z'),
                  (5, 'yesterday')""");
        source.set("mode=timestamp", "timestamp.column.name=changed", "batch.max.rows=1");
        assertThat(TestSource.ids(readWithRestarts(5))).hasSize(5).contains(5).containsSubsequence(1, 2, 3, 4);
    }
}
