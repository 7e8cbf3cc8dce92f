package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;

/** Warns of the {@link FolderFields} that a task's rows lack, unless the settings say so. One thread at a time. */
final class LeftOutFolders {

    private final boolean warns;
    private final Set<String> warned = new HashSet<>();

    LeftOutFolders(SourceConfig config) {
        this.warns = config.hasFolderFields().isEmpty();
    }

    void check(Schema row, Location file) {
        for (String name : warns ? FolderFields.of(file).keySet() : Set.<String>of()) {
            if (row.fields().stream().noneMatch(field -> field.name().equalsIgnoreCase(name)) && warned.add(name)) {
                Code.LEFT_OUT.warn(
                        "The field '{}' is only in the names of folders, and is left out; set {partition.fields.enabled=true} to add it, or false",
                        Printable.line(name));
            }
        }
    }
}
