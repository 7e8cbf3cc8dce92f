package dev.millrace.connector.csv.end;

import dev.millrace.connector.csv.source.config.CsvSourceSettings;
import dev.millrace.connector.csv.source.config.SchemaSettings;
import dev.millrace.connector.storage.end.FileSourceEnd;
import dev.millrace.connector.storage.end.FileType;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.SettingRole;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Rows of CSV files. An empty cell is null. */
public final class CsvSourceEnd extends FileSourceEnd {

    private static final String NAMES = "(?i).*\\.(csv|tsv)(\\.gz|\\.zst)?";
    static final FileType TYPE = new FileType("csv", Set.of("", "csv", "tsv", "tab", "psv", "txt"), NAMES);

    public CsvSourceEnd() {
        super(
                TYPE,
                "dev.millrace.connector.csv.CsvSourceConnector",
                Map.of(SchemaSettings.GENERATED_KEY_FIELDS, "key"));
    }

    @Override
    public List<String> settings(SettingRole role) {
        return role == SettingRole.REQUIRED_COLUMNS
                ? List.of(CsvSourceSettings.REQUIRED_COLUMNS)
                : super.settings(role);
    }

    @Override
    protected void detect(EndDraft draft) {
        List<String> paths = FileType.typed(draft);
        List<String> suffixes = paths.stream().map(EndType::suffixOf).distinct().toList();
        if (!suffixes.equals(List.of("csv"))) {
            draft.set(FileSettings.INPUT_FILE_PATTERN, NAMES, "path");
        }
        if (suffixes.equals(List.of("tsv")) && paths.stream().noneMatch(typed -> typed.endsWith("}"))) {
            draft.set(CsvSourceSettings.SEPARATOR, "9", "path");
        }
        draft.set(SchemaSettings.GENERATION, "true");
        draft.set(SchemaSettings.GENERATED_EXACT, "true");
        draft.set(CsvSourceSettings.NULL_INDICATOR, "EMPTY_SEPARATORS");
        draft.set(CsvSourceSettings.SKIP_NULL_ROWS, "true");
        // A generated key is a struct, which tells a sink the name of a single column too.
        String key = draft.isGiven(SchemaSettings.GENERATION) ? KEY : SchemaSettings.GENERATED_KEY_FIELDS;
        for (String column : draft.values("key")) {
            draft.add(key, column, "key");
            draft.set("field." + column + ".optional", "false", "key");
        }
        addFolderFields(draft);
    }

    @Override
    protected boolean readsByDefault(String name) {
        return name.endsWith(".csv");
    }
}
