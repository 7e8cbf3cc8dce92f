package dev.millrace.server.config;

import dev.millrace.testing.GeneratedPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsPageTest {

    @Test
    void the_page_of_settings_is_up_to_date() throws IOException {
        GeneratedPage.assertUpToDate(Path.of("../../docs/settings.md"), SettingsPage.render());
    }
}
