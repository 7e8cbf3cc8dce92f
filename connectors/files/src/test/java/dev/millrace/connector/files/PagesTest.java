package dev.millrace.connector.files;

import dev.millrace.connector.contract.SettingsTable;
import dev.millrace.connector.files.source.json.JsonSettings;
import dev.millrace.connector.parquet.sink.ParquetSinkFormat;
import dev.millrace.connector.parquet.source.ParquetSourceFormat;
import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.connector.storage.source.config.FileSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class PagesTest {

    private static final Path PAGES = Path.of("../../docs/connectors");
    private static final ConfigDef STORES = Stores.define(new ConfigDef());
    private static final ConfigDef SOURCES = FileSettings.definition(".*\\.csv");
    private static final ConfigDef SINKS = SinkSettings.withCompression(SinkSettings.definition(".csv"));

    @Test
    void the_shared_pages_list_the_shared_settings() throws IOException {
        SettingsTable.assertUpToDate(PAGES.resolve("s3.md"), STORES);
        SettingsTable.assertUpToDate(PAGES.resolve("file-sources.md"), SettingsTable.without(STORES, SOURCES));
        SettingsTable.assertUpToDate(PAGES.resolve("file-sinks.md"), SettingsTable.without(STORES, SINKS));
    }

    @Test
    void the_page_of_each_format_lists_its_own() throws IOException {
        SettingsTable.assertUpToDate(
                PAGES.resolve("json-lines.md"),
                SettingsTable.without(SOURCES, JsonSettings.definition(Map.of("fields", "NAME"))));
        SettingsTable.assertUpToDate(
                PAGES.resolve("parquet.md"),
                SettingsTable.without(
                        SINKS,
                        ParquetSinkFormat.DEFINITION,
                        SettingsTable.without(SOURCES, ParquetSourceFormat.definition())));
    }
}
