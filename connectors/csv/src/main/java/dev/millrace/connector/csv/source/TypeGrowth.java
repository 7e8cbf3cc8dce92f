package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.CsvRow;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.NumberFormats;
import dev.millrace.connector.csv.source.row.TypeSearch;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.connector.storage.store.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Widens the found types of a table for a row that its survey has not seen. One thread at a time. */
record TypeGrowth(Location file, CsvSourceConfig config, TopicTypes topic, ColumnWarnings warnings) {

    /** Returns the table with types that hold the row; null if that is malformed in any case. */
    @Nullable
    FileTable toHold(FileTable narrow, CsvRow.Parsed row) {
        if (!config.findsExactTypes() || !narrow.header().columns().fits(row.columns())) {
            return null;
        }
        List<Integer> unfit = narrow.shape().unfitColumns(row.columns());
        FileTable wide = narrow;
        for (int i = 0; i < unfit.size() && wide != null; i++) {
            wide = widened(wide, unfit.get(i), row.columns());
        }
        if (wide == null || unfit.isEmpty()) {
            return null;
        }
        for (int index : unfit) {
            String column = wide.header().columns().names().get(index);
            if (FoundType.TEXT.equals(wide.start().types().get(column))) {
                warnings.onTextAmongValues(column, row.columns()[index], file + ":" + row.line());
            }
        }
        topic.putAll(wide.start().types());
        return wide;
    }

    private @Nullable FileTable widened(FileTable table, int index, String[] cells) {
        String column = table.header().columns().names().get(index);
        FoundType type = table.start().types().get(column);
        if (type == null || !config.leavesTypeOpen(column)) {
            return null;
        }
        for (FoundType wider :
                candidates(type, column, cells[index], table.start().separator())) {
            Map<String, FoundType> types = new HashMap<>(table.start().types());
            types.put(column, wider);
            FileTable wide = FileTable.of(file, table.header(), table.start().withTypes(types), config, Map.of());
            if (!wide.shape().unfitColumns(cells).contains(index)) {
                return wide;
            }
        }
        return null;
    }

    private List<FoundType> candidates(FoundType type, String column, String cell, char separator) {
        // Between semicolons, 1.500 may be a whole number. The keys 1.1 and 1.10 would become one.
        boolean isAmbiguous = separator != ','
                && type.format() == null
                && !config.setsNumberFormat(column)
                && !NumberFormats.pointSettings(List.of(cell)).isEmpty();
        List<FoundType> candidates = new ArrayList<>();
        if (!isAmbiguous && !config.isKey(column)) {
            TypeSearch search = config.typeSearch(column);
            search.add(cell);
            candidates.addAll(type.widerFor(search.type()));
        }
        // A user who sets malformed rows aside wants one such row less than a column of text.
        if (config.files().onMalformedRow() == MalformedRows.FAIL) {
            candidates.add(FoundType.TEXT);
        }
        return candidates;
    }
}
