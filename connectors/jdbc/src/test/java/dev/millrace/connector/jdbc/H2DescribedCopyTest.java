package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;

class H2DescribedCopyTest extends DescribedCopySuite {

    H2DescribedCopyTest() {
        super(TestDatabase.H2);
    }

    @Test
    void a_table_keeps_its_schema_its_types_and_its_checks() {
        source("""
                create schema sales;
                create table sales.deals (id int primary key, tags varchar(5) array, stage enum('new', 'won'), total int check (total > 0));
                insert into sales.deals values (1, array['a'], 'won', 3)""");
        copy.run();

        String columns =
                "select column_name, data_type from information_schema.columns where table_schema = 'sales' order by 1";
        assertThat(rows(columns)).isEqualTo(texts(copy.from, columns));
        assertThatThrownBy(() -> target("update sales.deals set total = 0")).isInstanceOf(JdbiException.class);
    }
}
