package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.show.Rows;
import dev.millrace.pipeline.show.ViewQuery;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryViewTest {

    @Test
    void a_table_that_sqlite_lacks_gives_no_rows() {
        assertThat(rowsInSqlite("SELECT * FROM orders")).isEmpty();
    }

    @Test
    void an_error_without_a_state_names_the_query() {
        assertThatThrownBy(() -> rowsInSqlite("SELECT total"))
                .isInstanceOf(PipelineException.class)
                .hasMessageStartingWith("show: 'SELECT total' failed on jdbc:sqlite::memory:")
                .hasMessageContaining("no such column: total");
    }

    @Test
    void says_that_it_leaves_rows_out() {
        String numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d) SELECT i FROM n";

        assertThat(rowsInSqlite(numbers.formatted(50)).orElseThrow()).endsWith(" 50\n");
        assertThat(rowsInSqlite(numbers.formatted(51)).orElseThrow())
                .endsWith(" 50\n  and more rows: only the first 50 are shown\n");
    }

    @Test
    void names_the_tables_when_that_of_the_query_is_missing(@TempDir Path folder) throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("a.db");
        var view = new QueryView(query(url, "SELECT * FROM sale"));
        assertThat(view.render()).contains("no table was made");

        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sales (total INT)");
        }

        assertThat(view.render()).contains("does not exist; the database has sales");
    }

    @Test
    void a_bounded_query_is_cancelled_at_its_timeout() {
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT COUNT(*) FROM n";

        assertThatThrownBy(() -> query("jdbc:sqlite::memory:", endless).boundedRows(1, 1, Duration.ofMillis(100)))
                .hasMessageContaining("no result within");
    }

    @Test
    void a_bounded_query_cuts_long_values_and_changes_nothing(@TempDir Path folder) throws SQLException {
        String url = "jdbc:sqlite:" + folder.resolve("a.db");
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sales AS SELECT 'Germany' AS country");
        }

        for (int i = 0; i < 2; i++) {
            assertThat(query(url, "DELETE FROM sales RETURNING country, 1 + 1 AS two")
                            .boundedRows(1, 3, Duration.ofMinutes(1)))
                    .contains(new Rows(
                            List.of(new Rows.Column("country", false), new Rows.Column("two", true)),
                            List.of(List.of("Ger…", "2")),
                            false));
        }
    }

    private static ViewQuery query(String url, String query) {
        return new ViewQuery(
                new Pipeline.View("title", url, null, null, query, null), LocalPlugins.ends(List.of()), List.of());
    }

    private static Optional<String> rowsInSqlite(String query) {
        return new QueryView(query("jdbc:sqlite::memory:", query)).rows();
    }

    @Test
    void errors_name_the_database_without_its_password() {

        for (String url : List.of(
                "jdbc:none://host/db;USER=sa;PASSWORD=secret",
                "jdbc:none://host/db?password=secret",
                "jdbc:none://sa:secret@host/db")) {
            assertThatThrownBy(() -> new QueryView(query(url, "select 1")).render())
                    .isInstanceOf(PipelineException.class)
                    .hasMessage("show: no JDBC driver on the plugin path takes jdbc:none://host/db");
        }
    }
}
