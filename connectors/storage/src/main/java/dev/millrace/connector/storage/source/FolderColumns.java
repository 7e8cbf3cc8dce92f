package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.Printable;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the {@link FolderFields} that a task's rows lack, or warns that they are left out. One thread at a time. */
final class FolderColumns {

    private static final Logger LOG = LoggerFactory.getLogger(FolderColumns.class);

    private final SourceFormat format;
    private final Set<String> warned = new HashSet<>();

    /** The file and the schema of the last row. */
    private @Nullable Location file;

    private @Nullable Schema schema;
    private Map<String, @Nullable String> lacking = Map.of();

    /** Null when nothing is added. */
    private @Nullable Schema extended;

    FolderColumns(SourceFormat format) {
        this.format = format;
    }

    Struct addTo(Struct row, Location path) {
        if (row.schema() != schema || !path.equals(file)) {
            file = path;
            schema = row.schema();
            lacking = lacking(row.schema(), path);
            extended = lacking.isEmpty() ? null : extend(row.schema());
        }
        if (extended == null) {
            return row;
        }
        Struct whole = new Struct(extended);
        for (Field field : row.schema().fields()) {
            whole.put(field.name(), row.getWithoutDefault(field.name()));
        }
        lacking.forEach(whole::put);
        return whole;
    }

    private Map<String, @Nullable String> lacking(Schema row, Location path) {
        Map<String, @Nullable String> fields = FolderFields.of(path);
        fields.keySet().removeIf(name -> row.fields().stream()
                .anyMatch(field -> field.name().equalsIgnoreCase(name)));
        if (format.hasFolderFields()) {
            return fields;
        }
        for (String name : fields.keySet()) {
            if (format.config().hasFolderFields().isEmpty() && warned.add(name)) {
                LOG.warn(
                        "The field '{}' is only in the names of folders, and is left out; set {}=true to add it, or false",
                        Printable.line(name),
                        FileSettings.FOLDER_FIELDS);
            }
        }
        return Map.of();
    }

    private Schema extend(Schema row) {
        SchemaBuilder struct =
                SchemaBuilder.struct().name(row.name()).version(row.version()).doc(row.doc());
        if (row.parameters() != null) {
            struct.parameters(row.parameters());
        }
        row.fields().forEach(field -> struct.field(field.name(), field.schema()));
        lacking.keySet().forEach(name -> struct.field(name, Schema.OPTIONAL_STRING_SCHEMA));
        return struct.build();
    }
}
