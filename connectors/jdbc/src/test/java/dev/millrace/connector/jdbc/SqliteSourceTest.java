package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SqliteSourceTest extends SourceSuite {

    SqliteSourceTest() {
        super(TestDatabase.SQLITE);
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
