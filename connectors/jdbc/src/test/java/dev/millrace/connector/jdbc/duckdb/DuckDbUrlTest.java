package dev.millrace.connector.jdbc.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.duckdb.DuckDBDriver;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DuckDbUrlTest {
    @TempDir
    Path folder;

    private Database open(String file) {
        return Database.connect(config(file));
    }

    private ConnectionConfig config(String file) {
        var settings = Map.of(
                ConnectionConfig.URL, DuckDbDialect.PREFIX + folder + "/" + file, ConnectionConfig.ATTEMPTS, "1");
        return new ConnectionConfig(new AbstractConfig(ConnectionConfig.define(new ConfigDef()), settings, false));
    }

    @Test
    void the_fetched_driver_is_the_tested_one() throws Exception {
        Path jar = Path.of(DuckDBDriver.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assertThat(jar).hasDigest("SHA-256", DuckDbDialect.DRIVER.sha256());
        assertThat(DuckDbDialect.DRIVER.coordinates())
                .endsWith(":" + jar.getParent().getFileName());
    }

    @Test
    void a_new_file_has_the_format_of_version_1_and_its_queries_read_no_other_file() throws IOException {
        Path other = Files.writeString(folder.resolve("other.csv"), "a,b");
        try (Database database = open("shop.duckdb")) {
            database.run(handle -> assertThat(handle.select("select tags.storage_version from duckdb_databases()")
                            .mapTo(String.class)
                            .list())
                    .contains("v1.0.0+"));
            assertThatThrownBy(() -> database.define("from '" + other + "'")).hasMessageContaining("disabled");
        }
    }

    @Test
    void a_time_that_overflows_the_vector_of_a_batch_is_the_fault_of_its_row() {
        for (String error : List.of(
                "java.lang.ArithmeticException: long overflow",
                "org.duckdb.DuckDBFunctions$FunctionException: Value out of range for DATE: +9000000-01-01")) {
            assertThat(new DuckDbDialect().kindOf(new SQLException("Invalid Input Error: " + error)))
                    .isEqualTo(FailureKind.VALUE);
        }
    }

    @Test
    void a_checkpoint_tries_no_dictionary() {
        try (Database database = open("shop.duckdb")) {
            database.define("create table t as select 'state ' || range % 3 as v from range(5000)");
            database.run(handle -> {
                handle.execute("checkpoint");
                assertThat(handle.select("select compression from pragma_storage_info('t')")
                                .mapTo(String.class)
                                .list())
                        .contains("FSST")
                        .doesNotContain("Dictionary");
            });
        }
    }

    @Test
    void each_connection_is_replaced_after_a_fatal_error() {
        try (Database first = open("shop.duckdb");
                Database second = open("shop.duckdb")) {
            for (Database each : List.of(first, second)) {
                each.setLoading(true);
                each.define("create table if not exists t (id int)");
            }
            String fatal = "insert into t values (1); set debug_checkpoint_abort = 'before_header'; checkpoint";
            assertThatThrownBy(() -> first.run(handle -> Engine.execute(handle, fatal)))
                    .isInstanceOfSatisfying(
                            JdbiException.class,
                            e -> assertThat(first.isTransient(e)).isTrue());

            try {
                second.define("from t");
            } catch (JdbiException e) { // Unless it was idle long enough to release the file.
                assertThat(second.isTransient(e)).isTrue();
            }

            first.define("insert into t values (2)");
            second.run(handle -> assertThat(handle.execute("delete from t")).isEqualTo(2));
        }
    }

    @Test
    void a_missing_file_and_one_of_another_format_are_refused() throws IOException {
        Files.writeString(folder.resolve("orders.csv"), "a,b");
        assertThatThrownBy(() -> open("orders.csv")).hasMessageContaining("is no DuckDB database");
        assertThatThrownBy(() -> Database.connect(config("shop.duckdb").forCheck()))
                .hasMessageContaining("there is no file");
        assertThat(folder.resolve("shop.duckdb")).doesNotExist();
    }

    @Test
    void another_process_gets_the_idle_file_and_is_waited_for() throws Exception {
        try (Database database = open("shop.duckdb")) {
            Process other = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            getClass().getName(),
                            folder + "/shop.duckdb")
                    .start();
            try {
                assertThat(other.inputReader().readLine()).isEqualTo("locked");
                assertThatThrownBy(() -> database.define("create table t (id int)"))
                        .isInstanceOfSatisfying(JdbiException.class, e -> {
                            assertThat(database.waitsForFile(e)).isTrue();
                            assertThat(database.explain(e)).contains("another program has the file", "shop.duckdb");
                        });
                database.config().check(true, opened -> fail("a sink's check passes without the file"));
            } finally {
                other.destroyForcibly().waitFor();
            }
            database.define("create table t (id int)");
        }
    }

    /** Locks a file as DuckDB does, until the process ends. */
    public static void main(String[] arguments) throws IOException {
        try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
            file.lock();
            System.out.println("locked");
            System.in.read();
        }
    }
}
