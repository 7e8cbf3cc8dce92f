package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
}
