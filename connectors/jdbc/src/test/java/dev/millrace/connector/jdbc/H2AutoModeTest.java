package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class H2AutoModeTest extends AutoModeSuite {

    H2AutoModeTest() {
        super(TestDatabase.H2);
    }

    @Test
    void reads_invisible_columns_in_their_place() {
        sql(
                "create table memos (id int primary key, origin varchar(9) invisible, body varchar(9))",
                "insert into memos (id, origin, body) values (1, 'import', 'hello')");

        assertThat(source.set("table.patterns=memos")
                        .start()
                        .readAll()
                        .get(0)
                        .value()
                        .toString())
                .isEqualToIgnoringCase("Struct{id=1,origin=import,body=hello}");
    }
}
