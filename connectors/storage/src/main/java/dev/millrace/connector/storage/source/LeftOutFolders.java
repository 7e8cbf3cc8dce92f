package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.Printable;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of the {@link FolderFields} that a task's rows lack, unless the settings say so. One thread at a time. */
final class LeftOutFolders {
    private static final Logger LOG = LoggerFactory.getLogger(LeftOutFolders.class);

    private final boolean warns;
    private final Set<String> warned = new HashSet<>();

    LeftOutFolders(SourceConfig config) {
        this.warns = config.hasFolderFields().isEmpty();
    }

    void check(Schema row, Location file) {
        for (String name : warns ? FolderFields.of(file).keySet() : Set.<String>of()) {
            if (row.fields().stream().noneMatch(field -> field.name().equalsIgnoreCase(name)) && warned.add(name)) {
                LOG.warn(
                        "The field '{}' is only in the names of folders, and is left out; set {}=true to add it, or false",
                        Printable.line(name),
                        FileSettings.FOLDER_FIELDS);
            }
        }
    }
}
