package dev.millrace.connector.jdbc;

import dev.millrace.connector.contract.SettingsTable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class JdbcSourcePageTest {

    @Test
    void the_page_lists_the_settings() throws IOException {
        SettingsTable.assertUpToDate(
                Path.of("../../docs/connectors/jdbc-source.md"), new JdbcSourceConnector().config());
    }
}
