package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.SampledSuite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@SampledSuite(value = 4, always = "describes_each_table_as_its_records_are")
class MySqlAutoModeTest extends MariaDbAutoModeTest {

    @Override
    String newDatabase() {
        return MySqlServer.newDatabase();
    }

    @Test
    void a_generated_invisible_key_is_the_key() {
        sql(
                "set sql_generate_invisible_primary_key = on",
                "create table lines_read (line varchar(9))",
                "insert into lines_read values ('same'), ('same')");

        assertThat(run("table.patterns=lines_read", "numeric.mapping=best_fit", "batch.max.rows=1"))
                .containsExactly("lines_read 1", "lines_read 2");
    }
}
