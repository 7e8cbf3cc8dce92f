package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.type.LogicalType;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresMirrorSinkTest extends MirrorSinkSuite {

    PostgresMirrorSinkTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void columns_follow_the_attributes_of_a_composite_type_and_their_former_values_stay() {
        Copy.execute(copy.from, """
                create type pair as (a int, b text);
                create type nest as (p pair);
                create table t (id int primary key, v pair);
                create table u (id int primary key, v nest[]);
                insert into t values (1, '(5,x)');
                insert into u select id, array[row(v)::nest] from t;
                """);
        for (String change : List.of(
                "rename attribute a to m", "rename attribute m to n", "add attribute c int", "drop attribute b")) {
            Copy.execute(copy.from, "alter type pair " + change);
            read("t");
            read("u");
            write();
        }

        assertThat(rows("select *, pg_typeof(v), (v).n from t")).containsExactly("1 (5,x) (5,x,) (5,) pair 5");
        assertThat(rows("select v_old[1].p, v_old2[1].p, v[1].p, pg_typeof(v[1].p) from u"))
                .containsExactly("(5,x) (5,x,) (5,) pair");
    }

    @Test
    void an_identity_column_beside_the_key_gets_its_new_number_and_keeps_its_rule() {
        Copy.execute(
                copy.from,
                "create table t (id int primary key, n int generated always as identity);\ninsert into t values (1), (2)");
        read("t");
        write();
        Copy.execute(copy.from, "update t set n = default where id = 2");
        read("t");
        write();

        assertThat(rows("select * from t order by id")).containsExactly("1 1", "2 3");
        assertThat(rows("select attidentity from pg_attribute where attrelid = 't'::regclass and attname = 'n'"))
                .containsExactly("a");
    }

    @Test
    void policies_and_triggers_follow_a_new_type_and_subscribers_get_no_shadow() {
        source("id int primary key, v int", "(1, 5)");
        write();
        target("""
    create policy "My rows" on t as restrictive for update to pg_monitor using (v > 0) with check (v < 9);
    create policy everyone on t using (v is not null);
    comment on policy everyone on t is 'mine';
    create function noop() returns trigger language plpgsql as 'begin return null; end';
    create trigger changed after update of v on t for each row execute function noop();
    alter table t replica identity full;
    create publication everything for all tables""");
        String policies =
                "select polname, polcmd, polpermissive, polroles, polwithcheck is null, obj_description(oid) from pg_policy order by 1";
        List<String> before = rows(policies);
        retire();
        source("id int primary key, v numeric", "(1, 5.5), (2, 6)");
        List<String> published = new ArrayList<>();
        step(() -> published.addAll(rows("select tablename from pg_publication_tables")));

        assertThat(published).noneMatch(name -> name.startsWith("millrace_new"));
        assertThat(rows("select v from t order by id")).containsExactly("5.5", "6");
        assertThat(rows(policies)).isEqualTo(before);
        assertThat(rows("select tgname from pg_trigger")).containsExactly("changed");
    }

    @Test
    void an_earlier_snapshot_keeps_the_old_rows_of_a_table_with_a_new_column_and_key() {
        source("id int primary key, v int", "(1, 5), (2, 5)");
        write();
        retire();
        source("id int, v int primary key, n int not null", "(1, 6, 7)");

        try (Handle reader = Jdbi.open(copy.sink.get("connection.url"))) {
            Copy.execute(reader, "begin isolation level repeatable read;\nselect 1");
            step();
            assertThat(Copy.texts(reader, "select id, v from t order by id")).containsExactly("1 5", "2 5");
        }

        assertThat(rows("select * from t")).containsExactly("1 6 7");
    }

    @Test
    void views_keep_their_grants_and_an_earlier_snapshot_finds_no_empty_table() {
        source("id int primary key, v int, gone int", "(1, 5, 0)");
        write();
        target("""
    create view mine with (security_barrier) as select v from t;
    create view further as select mine.v from mine join t using (v);
    create view needy as select gone from t;
    grant select (v) on further to pg_monitor;
    alter default privileges grant select on tables to pg_monitor;
    create function noop() returns trigger language plpgsql as 'begin return null; end';
    create constraint trigger late after insert or delete on t initially deferred for each row execute function noop()""");
        retire();
        source("id int primary key, v date", "(1, '2020-01-06')");
        assertThatThrownBy(this::step).hasMessageContainingAll("the old rows of public.t stay", "view needy", "gone");
        assertThat(rows("select * from further, needy")).containsExactly("5 0");
        target("drop view needy");

        try (Handle reader = Jdbi.open(copy.sink.get("connection.url"))) {
            Copy.execute(reader, "begin isolation level repeatable read;\nselect 1");
            step();
            assertThat(Copy.texts(reader, "select * from further")).containsExactly("2020-01-06");
        }

        assertThat(
                        rows(
                                "select relname, reloptions, has_any_column_privilege('pg_monitor', oid, 'select') from pg_class where relname in ('mine', 'further')"))
                .containsExactlyInAnyOrder("mine {security_barrier=true} f", "further null t");
    }

    private void writeChar(int id, int length, String value) {
        copy.add(
                "t",
                id,
                SchemaBuilder.string()
                        .parameter(LogicalType.CHAR_LENGTH, "" + length)
                        .build(),
                value);
        write();
    }

    @Test
    void a_char_of_a_query_is_padded_and_grows_with_its_length() {
        writeChar(1, 2, "a");
        assertThat(rows("select concat(v, '.') from t")).containsExactly("a .");

        writeChar(2, 4, "abc");
        assertThat(rows("select concat(v, '.') from t order by v")).containsExactly("a   .", "abc .");
    }
}
