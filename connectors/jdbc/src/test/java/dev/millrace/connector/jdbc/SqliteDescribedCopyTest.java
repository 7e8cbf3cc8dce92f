package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;

class SqliteDescribedCopyTest extends DescribedCopySuite {

    SqliteDescribedCopyTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void a_table_keeps_its_declarations_its_counter_and_values_that_they_do_not_enforce() {
        source("""
                create table [odd one] (id integer primary key autoincrement, -- it's a comment, (
                  name varchar(2) collate nocase, price decimal(4, 2) check (price > 0), anything, seen datetime default (datetime('now')));
                create unique index by_name on [odd one] (lower(name) desc) where price > 1;
                create table pairs (a any, b int, primary key (b, a collate nocase desc)) strict, without rowid;
                insert into [odd one] values (1, 'Longer', 1.234, x'00', 'soon'), (9, 'x', 1, 1, null);
                insert into pairs values ('01', 1);
                delete from [odd one] where id = 9""");
        copy.run();

        for (String query : List.of(
                "select name, type, dflt_value, pk from pragma_table_info('odd one')",
                "select quote(price), quote(anything), seen from [odd one] where name = 'LONGER'",
                "select wr, strict from pragma_table_list('pairs')",
                "select name, partial from pragma_index_list('odd one')",
                "select quote(a) from pairs",
                "select * from sqlite_sequence")) {
            assertThat(rows(query)).isNotEmpty().isEqualTo(texts(copy.from, query));
        }
        assertThatThrownBy(() -> target("update [odd one] set price = 0")).hasMessageContaining("CHECK");
        assertThat(copy.warnings.lines()).isEmpty();
    }

    @Test
    void a_table_that_grows_keeps_the_indexes_triggers_and_views_of_the_user() {
        copy.add("t", 1, Schema.INT32_SCHEMA, 7).write();
        target("""
                create index mine on t (v);
                create view seen as select v from t;
                create table log (v);
                create trigger logs after insert on t begin insert into log values (new.v); end""");
        copy.add("t", 2, Schema.STRING_SCHEMA, "007").write();

        assertThat(rows("select quote(v) from seen order by v")).containsExactly("'007'", "'7'");
        assertThat(rows("select v from log")).containsExactly("007");
        assertThat(indexes("t")).contains("mine");
    }

    @Test
    void keys_keep_their_deferral_and_their_collation() {
        source("""
                create table parents (id integer primary key, mail text, unique (mail collate nocase));
                create table children (parent int references parents deferrable initially deferred)""");
        copy.run();

        target(
                "pragma foreign_keys = on;\nbegin;\ninsert into children values (1);\ninsert into parents values (1, 'a');\ncommit");
        assertThatThrownBy(() -> target("insert into parents values (2, 'A')")).hasMessageContaining("UNIQUE");
    }

    @Test
    void a_copy_can_be_copied() {
        source("create table t (id integer primary key autoincrement);\ninsert into t values (4)");
        copy.run();

        try (Copy again = new Copy(copy.sink.get("connection.url"), newDatabase())) {
            again.run();
            assertThat(texts(again.to, "select * from sqlite_sequence")).containsExactly("t 4");
        }
    }
}
