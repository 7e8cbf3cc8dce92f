package dev.millrace.connector.files.source.json;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.text.MalformedRowException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Reads JSON Lines, indented objects, and arrays of objects. */
public final class JsonLinesSourceFormat implements SourceFormat {

    private final JsonSettings settings;
    private final TopicSchema schema;

    public JsonLinesSourceFormat(Map<String, String> given) {
        settings = new JsonSettings(given);
        schema = new TopicSchema(settings);
    }

    @Override
    public SourceConfig config() {
        return settings.files();
    }

    @Override
    public String name() {
        return "json";
    }

    @Override
    public void restore(Map<String, Object> formatState) {
        if (formatState.get(JsonRows.TYPES) instanceof String types) {
            schema.restore(types);
        }
    }

    @Override
    public String knownFields() {
        return schema.stored();
    }

    @Override
    public void keepFields(String known) {
        schema.keepFields(known);
    }

    @Override
    public RowCursor read(SourceFile file, @Nullable FilePosition position) throws IOException {
        return new JsonRows(file, settings, schema, position);
    }

    @Override
    public RowCursor reread(SourceFile file, Map<String, Object> formatState) throws IOException {
        return new JsonRows(file, settings, null, null);
    }

    @Override
    public @Nullable RecordShape describe(List<Location> files) throws IOException {
        Schema widest = schema.decoder().schema();
        for (Location file : hasFolderFields() ? files : List.<Location>of()) {
            widest = FolderColumns.extend(widest, FolderFields.of(file).keySet());
        }
        try {
            return widest.fields().isEmpty() ? null : schema.shape(widest);
        } catch (MalformedRowException e) {
            throw new ConnectException(config().inputPath() + ": " + e.reason(), e);
        }
    }

    @Override
    public List<String> untypedFields() {
        return schema.untyped();
    }

    /** Any field may come later, so only the charset can be wrong. */
    @Override
    public void check(SourceFile file) {
        file.encoding(StandardCharsets.UTF_8);
    }
}
