package dev.millrace.connector.jdbc.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseTest {

    @TempDir
    Path folder;

    /** A reader prevents the commit, and a writer the start. */
    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN IMMEDIATE"})
    void transactions_are_whole_after_another_program_has_locked_the_file_of_SQLite(String begin) throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=1";
        var settings =
                new AbstractConfig(ConnectionConfig.define(new ConfigDef()), Map.of(ConnectionConfig.URL, url), false);
        try (Database database = Database.connect(new ConnectionConfig(settings));
                Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute("CREATE TABLE bills (id int PRIMARY KEY)");
            statement.execute(begin);
            assertThat(ids(statement)).isNull();
            assertThatThrownBy(() -> insert(database, 1))
                    .isInstanceOfSatisfying(JdbiException.class, e -> assertThat(database.isTransient(e))
                            .isTrue());
            statement.execute("ROLLBACK");

            assertThatThrownBy(() -> insert(database, 2, 2)).hasMessageContaining("UNIQUE");
            insert(database, 3);

            assertThat(ids(statement)).isEqualTo("3");
        }
    }

    private static void insert(Database database, int... ids) {
        database.transaction(handle -> {
            for (int id : ids) {
                handle.execute("INSERT INTO bills VALUES (?)", id);
            }
        });
    }

    private static String ids(Statement statement) throws SQLException {
        try (ResultSet rows = statement.executeQuery("SELECT group_concat(id) FROM bills")) {
            rows.next();
            return rows.getString(1);
        }
    }
}
