package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.TargetComparison;
import dev.millrace.connector.jdbc.sink.verify.JdbcTarget;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ForeignValuesTest {

    private static final Map<String, String> CHANGES =
            Map.of("seen", "TRUE", "stage", "NULL", "rate", "2", "note", "'mine'", "due", "'2027-01-01'");

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void a_value_other_than_its_default_keeps_the_rows(TestDatabase database) {
        try (TestSink sink = TestSink.on(database);
                Handle handle = Jdbi.open(sink.settings().get("connection.url"));
                var target = new JdbcTarget(sink.settings())) {
            handle.execute("""
                    CREATE TABLE orders (id INTEGER, seen BOOLEAN NOT NULL DEFAULT FALSE, stage VARCHAR(20) DEFAULT 'it''s :new?',
                      rate DECIMAL(5, 2) DEFAULT -0.1, note VARCHAR(20) DEFAULT NULL, due DATE DEFAULT '2026-01-01', doc JSON DEFAULT '{}',
                      loaded TIMESTAMP DEFAULT CURRENT_TIMESTAMP)""");
            TargetRow row = target.expect(TestSink.plain(0, Map.of("id", 1)));
            CHANGES.forEach((column, value) -> {
                handle.execute("DELETE FROM orders");
                handle.execute("INSERT INTO orders (id, loaded) VALUES (1, '2020-01-01 10:00:00')");
                assertThat(target.reasonToKeep(row)).isNull();

                handle.execute("UPDATE orders SET " + column + " = " + value);

                assertThat(target.reasonToKeep(row)).endsWithIgnoringCase("in its column " + column);
            });
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void it_does_so_on_a_server(TestDatabase database) {
        a_value_other_than_its_default_keeps_the_rows(database);
        a_repair_passes_no_delete_on(database);
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void a_repair_passes_no_delete_on(TestDatabase database) {
        try (TestSink sink = TestSink.on(database);
                Handle handle = Jdbi.open(sink.settings().get("connection.url"))) {
            handle.createScript("""
                    CREATE TABLE orders (id INT, code INT UNIQUE);
                    CREATE TABLE parts (code INT, FOREIGN KEY (code) REFERENCES orders (code) ON DELETE CASCADE);
                    INSERT INTO orders VALUES (1, 10), (2, 20), (3, 30), (4, NULL);
                    INSERT INTO parts VALUES (20)""").executeAsSeparateStatements();
            try (var comparison = new TargetComparison(
                    new JdbcSinkConnector(), sink.settings(), List.of(TestSink.plain(0, Map.of("id", 1))))) {
                assertThat(comparison.repair())
                        .singleElement()
                        .asString()
                        .containsIgnoringCase("parts that refer to it");
            }

            assertThat(handle.select("SELECT id FROM orders UNION SELECT code FROM parts")
                            .mapTo(Integer.class)
                            .list())
                    .containsExactlyInAnyOrder(1, 2, 20);
        }
    }
}
