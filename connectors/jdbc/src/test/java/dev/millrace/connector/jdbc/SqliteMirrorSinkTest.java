package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SqliteMirrorSinkTest extends MirrorSinkSuite {

    SqliteMirrorSinkTest() {
        super(TestDatabase.SQLITE);
    }

    @Test
    void triggers_see_the_old_rows_go_when_a_table_gets_other_columns() {
        source("id int primary key", "(1), (2)");
        write();
        target("""
                create table ids as select id from t;
                create trigger added after insert on t begin insert into ids values (new.id); end;
                create trigger gone after delete on t begin delete from ids where id = old.id; end""");
        retire();
        source("id int primary key, v int", "(2, 0), (3, 0)");
        step();
        assertThat(rows("select * from ids order by id")).containsExactly("2", "3");
    }
}
