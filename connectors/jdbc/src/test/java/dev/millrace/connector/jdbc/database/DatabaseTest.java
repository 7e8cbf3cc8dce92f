package dev.millrace.connector.jdbc.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseTest {

    @TempDir
    Path folder;

    static AbstractConfig settings(String url) {
        return new AbstractConfig(
                ConnectionConfig.define(new ConfigDef()),
                Map.of(ConnectionConfig.URL, url, ConnectionConfig.BACKOFF_MS, "0"),
                false);
    }

    /** Returns SQLite in the mode in which a connection keeps the file's lock, with a dialect that tells so. */
    private static ConnectionConfig lockingItsFile(String url) {
        Dialect sqlite = Dialects.of(url);
        InvocationHandler releasing = (proxy, method, arguments) ->
                method.getName().equals("releaseAfterMs") ? (Object) 1L : method.invoke(sqlite, arguments);
        return new ConnectionConfig(
                settings(url + "&locking_mode=EXCLUSIVE"),
                (Dialect) Proxy.newProxyInstance(
                        Dialect.class.getClassLoader(), new Class<?>[] {Dialect.class}, releasing),
                false);
    }

    @Test
    void an_idle_connection_releases_its_file_and_waits_for_it_beyond_its_attempts() throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=1";
        try (Handle other = Jdbi.open(url);
                Statement statement = other.getConnection().createStatement();
                Database database = Database.connect(lockingItsFile(url))) {
            database.define("CREATE TABLE bills (id int PRIMARY KEY)");
            await().ignoreExceptions().untilAsserted(() -> statement.execute("BEGIN IMMEDIATE"));
            var attempts = new AtomicInteger();

            database.attempt("", () -> {
                if (attempts.incrementAndGet() == 6) {
                    other.execute("ROLLBACK");
                }
                insert(database, 1);
            });

            assertThat(attempts).hasValue(6);
            await().ignoreExceptions().until(() -> ids(statement).equals("1"));
        }
    }

    /** A reader prevents the commit, and a writer the start. */
    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN IMMEDIATE"})
    void transactions_are_whole_after_another_program_has_locked_the_file_of_SQLite(String begin) throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=1";

        try (Database database = Database.connect(new ConnectionConfig(settings(url)));
                Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute("CREATE TABLE bills (id int PRIMARY KEY)");
            statement.execute(begin);
            assertThat(ids(statement)).isNull();
            assertThatThrownBy(() -> insert(database, 1))
                    .isInstanceOfSatisfying(
                            JdbiException.class,
                            e -> assertThat(database.isTransient(e)).isTrue());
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
