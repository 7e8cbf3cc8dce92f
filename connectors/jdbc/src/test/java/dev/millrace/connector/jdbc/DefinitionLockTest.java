package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DefinitionLockTest {
    private static Database connect(TestDatabase kind) {
        return Database.connect(
                new JdbcSinkConfig(Map.of("name", "sink", "connection.url", kind.newDatabase())).connection());
    }

    @Test
    void a_table_is_described_while_another_database_builds_an_index() {
        try (Database source = connect(TestDatabase.SQLITE);
                Database target = connect(TestDatabase.H2)) {
            source.define("create table t (id int primary key)");
            List<String> key = new ArrayList<>();

            target.defineAll(handle -> key.addAll(source.catalog().orderedPrimaryKey(new TableName(List.of("t")))));

            assertThat(key).containsExactly("id");
        }
    }
}
