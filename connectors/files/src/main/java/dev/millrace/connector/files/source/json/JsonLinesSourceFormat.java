package dev.millrace.connector.files.source.json;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import java.io.IOException;
import java.util.Map;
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
    public RowCursor read(SourceFile file, @Nullable FilePosition position) throws IOException {
        return new JsonRows(file, settings, schema, position);
    }

    @Override
    public RowCursor reread(SourceFile file, Map<String, Object> formatState) throws IOException {
        return new JsonRows(file, settings, null, null);
    }

    /** Any field may come later, so only the charset can be wrong. */
    @Override
    public void check(SourceFile file) {
        JsonFiles.encoding(file);
    }
}
