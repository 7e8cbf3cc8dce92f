package dev.millrace.connector.csv;

import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.csv.source.config.CsvSourceSettings;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.connector.storage.source.config.FileSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CsvPageTest {

    @Test
    void the_page_of_the_source_lists_its_settings() throws IOException {
        SettingsTable.assertUpToDate(
                Path.of("../../docs/connectors/csv-source.md"),
                SettingsTable.without(
                        FileSettings.definition(""), CsvSourceSettings.definition(Map.of("fields", "NAME"))));
    }

    @Test
    void the_page_of_the_sink_lists_its_settings() throws IOException {
        SettingsTable.assertUpToDate(
                Path.of("../../docs/connectors/csv-sink.md"),
                SettingsTable.without(
                        SinkSettings.withCompression(SinkSettings.definition("")), new CsvSinkConnector().config()));
    }
}
