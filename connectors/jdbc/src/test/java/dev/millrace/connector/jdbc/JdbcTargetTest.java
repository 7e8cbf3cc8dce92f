package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.SinkTargetContract;
import dev.millrace.connector.contract.TargetComparison;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JdbcTargetTest {

    abstract static class OnDatabase extends SinkTargetContract {
        private final TestSink sink;
        private final boolean hasKey;

        OnDatabase(TestDatabase database, boolean hasKey) {
            this.sink = database == TestDatabase.H2 ? TestSink.onH2(";DATABASE_TO_LOWER=TRUE") : TestSink.on(database);
            this.hasKey = hasKey;
        }

        @AfterEach
        void close() {
            sink.close();
        }

        @Override
        protected SinkConnector connector() {
            return new JdbcSinkConnector();
        }

        @Override
        protected boolean replaces() {
            return hasKey;
        }

        @Override
        protected Map<String, String> settings() {
            return sink.settings(
                    "auto.create",
                    "true",
                    "quote.sql.identifiers",
                    "never",
                    "pk.mode",
                    hasKey ? "record_key" : "none",
                    "insert.mode",
                    hasKey ? "upsert" : "insert",
                    "delete.enabled",
                    "" + hasKey);
        }

        @Override
        protected void overwrite(List<Struct> rows) {
            Jdbi.create(settings().get("connection.url")).useHandle(handle -> {
                handle.execute("DELETE FROM contract");
                rows.forEach(row -> handle.execute(
                        "INSERT INTO contract VALUES (?, ?, ?, ?)",
                        ROW.fields().stream().map(row::get).toArray()));
            });
        }
    }

    @Nested
    class H2WithKey extends OnDatabase {
        H2WithKey() {
            super(TestDatabase.H2, true);
        }
    }

    @Nested
    class H2WithoutKey extends OnDatabase {
        H2WithoutKey() {
            super(TestDatabase.H2, false);
        }
    }

    @Nested
    class SqliteWithoutKey extends OnDatabase {
        SqliteWithoutKey() {
            super(TestDatabase.SQLITE, false);
        }
    }

    @Nested
    @Tag("long")
    class PostgresWithoutKey extends OnDatabase {
        PostgresWithoutKey() {
            super(TestDatabase.POSTGRESQL, false);
        }
    }

    @Nested
    @Tag("long")
    class MariaDbWithoutKey extends OnDatabase {
        MariaDbWithoutKey() {
            super(TestDatabase.MARIADB, false);
        }
    }

    @Nested
    class SqliteWithKey extends OnDatabase {
        SqliteWithKey() {
            super(TestDatabase.SQLITE, true);
        }
    }

    @Nested
    @Tag("long")
    class PostgresWithKey extends OnDatabase {
        PostgresWithKey() {
            super(TestDatabase.POSTGRESQL, true);
        }
    }

    @Nested
    @Tag("long")
    class MariaDbWithKey extends OnDatabase {
        MariaDbWithKey() {
            super(TestDatabase.MARIADB, true);
        }
    }

    @Test
    @Tag("long")
    void values_are_compared_exactly_whatever_postgresql_has_set() {
        try (TestSink sink = TestSink.on(TestDatabase.POSTGRESQL)) {
            String alter =
                    "ALTER DATABASE " + sink.texts("SELECT current_database()").get(0);
            sink.database.execute(
                    alter + " SET extra_float_digits = -3; " + alter + " SET IntervalStyle = sql_standard");
            sink.database.execute("CREATE TABLE orders AS SELECT pi() AS price, INTERVAL '-1 day -2 hours' AS shift");
            var record = TestSink.record(
                    0, "price", Schema.FLOAT64_SCHEMA, Math.PI, "shift", Schema.STRING_SCHEMA, "-1 days -02:00:00");

            try (var comparison = new TargetComparison(new JdbcSinkConnector(), sink.settings(), List.of(record))) {
                assertThat(comparison.differences()).isEmpty();
            }
        }
    }

    @Nested
    class PreparedTable {
        private final TestSink sink = TestSink.on(TestDatabase.H2);

        @AfterEach
        void close() {
            sink.close();
        }

        private List<String> repair(String script, String... settings) {
            sink.database.createScript(script).executeAsSeparateStatements();
            var record = TestSink.record(0, "id", Schema.INT32_SCHEMA, 1, "note", Schema.STRING_SCHEMA, "right");
            try (var comparison =
                    new TargetComparison(new JdbcSinkConnector(), sink.settings(settings), List.of(record))) {
                return comparison.repair();
            }
        }

        @Test
        void keeps_the_other_columns_and_the_children_of_an_inserted_row() {
            assertThat(repair("""
                CREATE TABLE orders (id INT PRIMARY KEY, note VARCHAR, mine VARCHAR);
                CREATE TABLE lines (id INT REFERENCES orders ON DELETE CASCADE);
                INSERT INTO orders VALUES (1, 'wrong', 'mine'), (2, 'extra', NULL);
                INSERT INTO lines VALUES (1)""")).isEmpty();

            assertThat(sink.texts("SELECT * FROM orders, lines")).containsExactly("1 right mine 1");
        }

        @Test
        void keeps_a_wrong_row_if_the_right_one_is_refused() {
            assertThat(
                            repair(
                                    "CREATE TABLE orders (id INT, note VARCHAR CHECK (note <> 'right')); INSERT INTO orders VALUES (1, 'wrong')"))
                    .hasSize(1);

            assertThat(sink.texts("SELECT * FROM orders")).containsExactly("1 wrong");
        }

        @Test
        void loses_a_wrong_row_that_is_in_the_way() {
            assertThat(
                            repair(
                                    "CREATE TABLE orders (id INT UNIQUE, note VARCHAR); INSERT INTO orders VALUES (1, 'wrong')"))
                    .isEmpty();

            assertThat(sink.texts("SELECT * FROM orders")).containsExactly("1 right");
        }

        @Test
        void keeps_the_right_one_of_two_rows_with_one_key() {
            repair(
                    "CREATE TABLE orders (id INT, note VARCHAR); INSERT INTO orders VALUES (1, 'right'), (1, 'wrong')",
                    "insert.mode",
                    "upsert",
                    "pk.mode",
                    "record_value",
                    "pk.fields",
                    "id");

            assertThat(sink.texts("SELECT * FROM orders")).containsExactly("1 right");
        }
    }
}
