package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsPageTest {

    private static final Path PAGE = Path.of("../../docs/settings.md");

    @Test
    void the_page_of_settings_is_up_to_date() throws IOException {
        String rendered = SettingsPage.render();
        if (System.getProperty("millrace.page") != null) {
            Files.writeString(PAGE, rendered);
        }

        assertThat(Files.readString(PAGE))
                .as("docs/settings.md, which `mvn -pl server -am test -Dtest=SettingsPageTest -Dmillrace.page` writes")
                .isEqualTo(rendered);
    }
}
