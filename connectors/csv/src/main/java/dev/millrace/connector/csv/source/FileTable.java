package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.csv.source.row.TableStart;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.file.FileHead;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.support.SettingException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The table in a file: its format and the conversion of its rows.
 *
 * @param start the detected start of the table with its types, stored while the file is read
 * @param numberSettings see {@link ColumnTypes}
 */
record FileTable(FileHeader header, TableStart start, RowShape shape, Map<String, List<String>> numberSettings) {

    /**
     * Reads a file up to its first row of values, and finds its types.
     *
     * @param known the format detected earlier; null to detect it
     * @return null when the file ends before
     * @throws ConnectException when the header can't be read
     * @throws SettingException when it does not match the settings
     */
    static @Nullable FileTable of(
            Location path,
            FileBytes bytes,
            FileHead head,
            CsvSourceConfig config,
            @Nullable TableStart known,
            TopicTypes types)
            throws IOException {
        FileHeader header = FileHeader.read(path, bytes, head, config, known);
        if (header == null) {
            return null;
        }
        TableStart start = header.start();
        Map<String, List<String>> numberSettings = Map.of();
        if (!config.findsTypes()) {
            start = start.withTypes(Map.of());
        } else if (start.types().isEmpty()) {
            ColumnTypes found = ColumnTypes.find(bytes, header, config, types);
            start = start.withTypes(found.types());
            numberSettings = found.numberSettings();
        }
        return of(path, header, start, config, numberSettings);
    }

    static FileTable of(
            Location path,
            FileHeader header,
            TableStart start,
            CsvSourceConfig config,
            Map<String, List<String>> numberSettings) {
        try {
            return new FileTable(
                    header,
                    start,
                    config.shape(
                            header.columns(),
                            start.types(),
                            config.files().hasFolderFields().orElse(false) ? FolderFields.of(path) : Map.of()),
                    numberSettings);
        } catch (SettingException e) {
            throw new SettingException(e.setting(), path + ": " + e.reason());
        }
    }
}
