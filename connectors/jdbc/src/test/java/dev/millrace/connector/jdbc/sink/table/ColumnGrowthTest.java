package dev.millrace.connector.jdbc.sink.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sql.TableName;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColumnGrowthTest {
    private static final TableName ORDERS = TableName.in(null, "orders");

    @Test
    void a_column_that_a_successor_has_widened_meanwhile_counts_as_widened(@TempDir Path folder) {
        var config =
                new JdbcSinkConfig(Map.of("name", "shop", "connection.url", "jdbc:sqlite:" + folder.resolve("a.db")));
        try (Database database = Database.connect(config.connection())) {
            database.define("CREATE TABLE \"orders\" (\"id\" INTEGER, \"amount\" INTEGER)");
            var statements = new Statements(database, database.dialect().engine());
            var growth = new ColumnGrowth(statements, new TableNotes(database, null, "shop"), true);
            var seenBeforePause = statements.find(ORDERS).columns().get("amount");
            assertThat(growth.widen(ORDERS, seenBeforePause, "TEXT", "")).isTrue();

            assertThat(growth.widen(ORDERS, seenBeforePause, "TEXT", "")).isTrue();

            assertThat(growth.obstacle(ORDERS, seenBeforePause)).isEmpty();
        }
    }
}
