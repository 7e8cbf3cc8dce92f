package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.format.ColumnNames;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.NumberSymbols;
import dev.millrace.connector.csv.source.row.Row;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.csv.source.row.TypeSearch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The types that a file's columns have in its first rows.
 *
 * @param numberSettings for each column of text that has numbers in another format, the settings that read them
 */
record ColumnTypes(Map<String, FoundType> types, Map<String, List<String>> numberSettings) {

    /** Enough for rare values, and read in some milliseconds. */
    private static final int SAMPLE_ROWS_MAX = 10_000;

    private static final int SAMPLE_BYTES_MAX = 1 << 20;

    /**
     * Finds the types.
     *
     * @param reader at the first row of values
     * @param earlier types of columns in files that were read before, which a topic's schema should keep
     */
    static ColumnTypes find(
            RowReader reader,
            boolean endIsFinal,
            ColumnNames columns,
            CsvSourceConfig config,
            Map<String, FoundType> earlier)
            throws IOException {
        List<List<String>> values = new ArrayList<>();
        columns.names().forEach(name -> values.add(new ArrayList<>()));
        long end = reader.offset() + SAMPLE_BYTES_MAX;
        int rows = 0;
        for (Row row = reader.next(endIsFinal);
                row != null && rows++ < SAMPLE_ROWS_MAX && reader.offset() < end;
                row = reader.next(endIsFinal)) {
            if (row instanceof Row.Parsed parsed) {
                add(parsed.columns(), config, values);
            }
        }
        NumberSymbols symbols = config.numberSymbols();
        Map<String, FoundType> types = new HashMap<>();
        Map<String, List<String>> numberSettings = new LinkedHashMap<>();
        boolean hasDecimalCommas = values.stream().anyMatch(TypeSearch::hasDecimalCommas);
        for (int i = 0; i < values.size(); i++) {
            String name = columns.names().get(i);
            FoundType known = earlier.get(name);
            if (known != null) {
                types.put(name, known);
                continue;
            }
            List<String> settings = hasDecimalCommas && !config.setsNumberFormat(name)
                    ? TypeSearch.pointSettings(values.get(i))
                    : List.of();
            if (settings.isEmpty()) {
                FoundType type = TypeSearch.find(name, values.get(i), symbols);
                types.put(name, config.findsFineTimestamps() ? TypeSearch.withAllDigits(type, values.get(i)) : type);
                settings = TypeSearch.numberSettings(name, values.get(i));
            } else {
                types.put(name, FoundType.TEXT);
            }
            if (!settings.isEmpty() && config.leavesNumbersOpen(name)) {
                numberSettings.put(name, settings);
            }
        }
        return new ColumnTypes(types, numberSettings);
    }

    private static void add(String[] row, CsvSourceConfig config, List<List<String>> values) {
        for (int i = 0; i < Math.min(row.length, values.size()); i++) {
            if (row[i] != null && !row[i].equals(config.nullText())) {
                values.get(i).add(row[i]);
            }
        }
    }
}
