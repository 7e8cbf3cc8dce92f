package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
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
                .isInstanceOf(UserError.class)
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
        var view = new Pipeline.View("title", url, null, null, "SELECT * FROM sale", null);
        var views = new QueryView(QueryViewTest.class.getClassLoader());
        assertThat(views.render(view)).contains("no table was made");

        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sales (total INT)");
        }

        assertThat(views.render(view)).contains("does not exist; the database has sales");
    }

    private static Optional<String> rowsInSqlite(String query) {
        return new QueryView(QueryViewTest.class.getClassLoader())
                .rows(new Pipeline.View("title", "jdbc:sqlite::memory:", null, null, query, null));
    }

    @Test
    void errors_name_the_database_without_its_password() {
        var views = new QueryView(ClassLoader.getPlatformClassLoader());
        for (String url : List.of(
                "jdbc:none://host/db;USER=sa;PASSWORD=secret",
                "jdbc:none://host/db?password=secret",
                "jdbc:none://sa:secret@host/db")) {
            assertThatThrownBy(() -> views.render(new Pipeline.View("title", url, null, null, "select 1", null)))
                    .isInstanceOf(UserError.class)
                    .hasMessage("show: no JDBC driver on the plugin path takes jdbc:none://host/db");
        }
    }
}
