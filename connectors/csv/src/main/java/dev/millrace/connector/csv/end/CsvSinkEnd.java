package dev.millrace.connector.csv.end;

import dev.millrace.connector.csv.sink.CsvSinkSettings;
import dev.millrace.connector.storage.end.FileSinkEnd;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.Trait;
import java.util.Map;

/** CSV files, whose suffix chooses the separator. */
public final class CsvSinkEnd extends FileSinkEnd {

    private static final Map<String, String> SEPARATORS = Map.of("tsv", "9", "tab", "9", "psv", "|");

    public CsvSinkEnd() {
        super(CsvSourceEnd.TYPE, "dev.millrace.connector.csv.CsvSinkConnector", Trait.NESTED_AS_JSON);
    }

    @Override
    protected void configureFormat(EndDraft draft, String name, String key) {
        draft.set(CsvSinkSettings.SEPARATOR, SEPARATORS.get(EndType.suffixOf(name)), key);
        draft.set(CsvSinkSettings.KEEP_FORMULAS, "true");
    }
}
