package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.SampledSuite;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.errors.RetriableException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@SampledSuite(
        value = 6,
        always = {
            "a_step_is_whole_after_a_kill_that_has_left_a_column_wider",
            "a_step_is_whole_after_a_kill_that_has_left_a_key_renamed"
        })
class MariaDbMirrorSinkTest extends MirrorSinkSuite {

    MariaDbMirrorSinkTest() {
        super(TestDatabase.MARIADB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "u"})
    void no_table_is_swapped_before_the_others(String refusing) {
        Set<String> both = Set.of("t", "u");
        source("id int primary key, v int, gone int", "(1, 5, 5)");
        Copy.execute(copy.from, "rename table t to u");
        read("u");
        write();
        target("alter table " + refusing + " add constraint small check (v < 6)");
        retire(both);
        source("id int primary key, v int", "(1, 6)");
        Copy.execute(copy.from, "drop table u;\nrename table t to u");
        read("u");

        assertThatThrownBy(() -> step(both, () -> {})).hasMessageContaining("stay");
        assertThat(rows("select t.v, u.v from t, u")).containsExactly("5 5");

        target("alter table " + refusing + " drop constraint small");
        write();
        assertThat(rows("select * from t, u")).containsExactly("1 6 1 6");
    }

    @Test
    void a_swap_gives_way_to_an_open_transaction_and_keeps_the_comments_of_columns() {
        source("id int primary key, v int", "(1, 5)");
        write();
        target("alter table t modify v int comment 'it''s mine'");
        retire();
        source("id int primary key, v json", "(1, '[6]')");
        try (Handle reader = Jdbi.open(copy.sink.get("connection.url"))) {
            Copy.execute(reader, "begin;\nselect * from t");
            assertThatThrownBy(this::step).isInstanceOf(RetriableException.class);
            assertThat(rows("select * from t")).containsExactly("1 5");
        }
        write();
        assertThat(rows("select * from t")).containsExactly("1 [6]");
        assertThat(rows("show create table t")).singleElement().asString().contains("COMMENT 'it''s mine'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create trigger needy after insert on t for each row insert into parents values (NEW.`gone`)",
                "alter table t add foreign key (gone) references parents (id)",
                "alter table t add foreign key (v) references parents (id)"
            })
    void the_old_rows_stay_if_a_trigger_or_foreign_key_refuses_the_change(String attachment) {
        source("id int primary key, v int, gone int", "(1, 5, 5)");
        write();
        target("create table parents (id int primary key);\ninsert into parents values (5);\n" + attachment);
        retire();
        source("id int primary key, v int", "(1, 6)");
        assertThatThrownBy(this::step).hasMessageContaining("t stay");
        assertThat(rows("select * from t")).containsExactly("1 5 5");
        assertThat(rows("show tables like '%copy'")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"new.n = 2", "true"})
    void a_table_stays_as_it_was_while_a_trigger_refuses_a_row(String condition) {
        source("id int primary key, n int, v int default 3, gone int not null", "(1, 1, 5, 5)");
        write();
        target("""
                alter table t add twice int as (2 * n), add unique pair (n, gone), add index by_v (v);
                create trigger picky before insert on t for each row if %s then signal sqlstate '45000'; end if
                """.formatted(condition));
        List<String> definition = rows("show create table t");
        retire();
        source("code varchar(9) primary key, v date, n int", "('a', '2020-01-06', 1), ('b', null, 2)");

        assertThatThrownBy(this::step).hasMessageContaining("t stay");

        assertThat(rows("select * from t")).containsExactly("1 1 5 5 2");
        assertThat(rows("show create table t")).isEqualTo(definition);
        target("drop trigger picky");
        write();
        assertThat(rows("select * from t order by n")).containsExactly("a 2020-01-06 1 2", "b null 2 4");
    }
}
