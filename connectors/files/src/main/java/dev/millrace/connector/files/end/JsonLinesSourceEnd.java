package dev.millrace.connector.files.end;

import dev.millrace.connector.files.source.json.JsonSettings;
import dev.millrace.connector.storage.end.FileSourceEnd;
import dev.millrace.connector.storage.end.FileType;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Rows of JSON files. Objects stay as they are written, unless a reader needs their fields. */
public final class JsonLinesSourceEnd extends FileSourceEnd {

    static final FileType TYPE = new FileType("jsonl", Set.of("jsonl", "ndjson", "json"), JsonSettings.FILE_NAMES);

    /** The settings of a source or sink of files that may name a nested field. */
    private static final List<String> WITH_PATHS = List.of(
            SinkSettings.FIELDS,
            SinkSettings.NESTED,
            SinkSettings.FOLDER_FIELDS,
            SinkSettings.TIME_FIELD,
            SinkSettings.FILE_NAME);

    public JsonLinesSourceEnd() {
        super(TYPE, "dev.millrace.connector.files.JsonLinesSourceConnector", Map.of());
    }

    @Override
    protected void detect(EndDraft draft) {
        super.detect(draft);
        addFolderFields(draft);
    }

    @Override
    public void adapt(EndDraft draft, Peers peers) {
        Predicate<EndDraft> storesJson = sink -> sink.end().runs(sink) && sink.has(Trait.NESTED_AS_JSON);
        if (runs(draft)
                && peers.readers().stream()
                        .noneMatch(storesJson.and(sink -> TYPE.equals(sink.end().type())))) {
            draft.set(JsonSettings.MIXED_VALUES, "string");
        }
        if (runs(draft) && peers.readers().stream().anyMatch(storesJson)) {
            Set<String> structs = new TreeSet<>(fieldsRead(draft));
            peers.readers().forEach(sink -> structs.addAll(fieldsRead(sink)));
            boolean needsAll = structs.contains("*") || !peers.allReaders(storesJson);
            draft.set(JsonSettings.STRUCT_FIELDS, needsAll ? "*" : String.join(",", structs));
        }
    }

    private static Set<String> fieldsRead(EndDraft draft) {
        return WITH_PATHS.stream().anyMatch(draft::isGiven) ? Set.of("*") : draft.fieldsRead();
    }
}
