package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueryViewTest {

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
