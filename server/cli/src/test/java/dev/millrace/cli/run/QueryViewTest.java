package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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
