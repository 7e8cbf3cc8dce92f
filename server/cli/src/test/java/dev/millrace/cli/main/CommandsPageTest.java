package dev.millrace.cli.main;

import dev.millrace.testing.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CommandsPageTest {

    @Test
    void the_page_of_commands_is_up_to_date() throws IOException {
        GeneratedPage.assertUpToDate(Path.of("../../docs/commands.md"), CommandsPage.render());
    }
}
