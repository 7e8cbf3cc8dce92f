package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.CsvRow;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.NumberFormats;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.csv.source.row.TypeSearch;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.format.SourceFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The types of a file's columns: those that the topic has, else those of a survey, else those of the file's first rows.
 *
 * @param numberSettings for each column of text that has numbers in another format, the settings that read them
 */
record ColumnTypes(Map<String, FoundType> types, Map<String, List<String>> numberSettings) {

    /** Enough for rare values, and read in some milliseconds. */
    private static final int SAMPLE_ROWS_MAX = 10_000;

    private static final int SAMPLE_BYTES_MAX = 1 << 20;

    static ColumnTypes find(FileBytes bytes, FileHeader header, CsvSourceConfig config, TopicTypes topic)
            throws IOException {
        List<String> names = header.columns().names();
        Map<String, FoundType> types = new HashMap<>(topic.of(names));
        List<String> open =
                names.stream().filter(name -> !types.containsKey(name)).toList();
        boolean isCommaSeparated = header.start().separator() == ',';
        if (open.isEmpty() && !(isCommaSeparated && types.values().stream().anyMatch(FoundType::hasDecimalComma))) {
            return new ColumnTypes(types, Map.of());
        }
        Map<String, FoundType> surveyed = open.isEmpty() ? Map.of() : topic.survey(open);
        List<List<String>> sample = sample(bytes, header, config);
        boolean hasDecimalCommas = sample.stream().anyMatch(NumberFormats::hasDecimalCommas);
        Map<String, List<String>> numberSettings = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            FoundType known = types.getOrDefault(name, surveyed.getOrDefault(name, FoundType.TEXT));
            // The decimal comma may be that of another program's file, with semicolons.
            boolean doubtsPoints = known.hasDecimalComma()
                    ? isCommaSeparated && !hasDecimalCommas
                    : hasDecimalCommas && known.format() == null && !types.containsKey(name);
            List<String> values = sample.get(i);
            List<String> settings =
                    doubtsPoints && !config.setsNumberFormat(name) ? NumberFormats.pointSettings(values) : List.of();
            if (settings.isEmpty() && types.containsKey(name)) {
                continue;
            }
            if (settings.isEmpty()) {
                FoundType type = surveyed.get(name);
                type = type == null ? typeOf(values, config.typeSearch(name)) : type;
                types.put(name, type);
                settings = type.equals(FoundType.TEXT) ? NumberFormats.numberSettings(name, values) : List.of();
            } else {
                types.put(name, FoundType.TEXT);
            }
            if (!settings.isEmpty() && config.leavesNumbersOpen(name)) {
                numberSettings.put(name, settings);
            }
        }
        return new ColumnTypes(types, numberSettings);
    }

    private static FoundType typeOf(List<String> values, TypeSearch search) {
        values.forEach(search::add);
        return search.type();
    }

    /** Returns the values of each column in the first rows, without those that stand for null. */
    private static List<List<String>> sample(FileBytes bytes, FileHeader header, CsvSourceConfig config)
            throws IOException {
        List<List<String>> values = new ArrayList<>();
        header.columns().names().forEach(name -> values.add(new ArrayList<>()));
        RowReader reader = header.rows(bytes, config);
        boolean endIsFinal = SourceFile.isComplete(bytes, config.files());
        String nullText = config.nullText();
        long end = reader.offset() + SAMPLE_BYTES_MAX;
        int rows = 0;
        for (CsvRow row = reader.next(endIsFinal);
                row != null && rows++ < SAMPLE_ROWS_MAX && reader.offset() < end;
                row = reader.next(endIsFinal)) {
            if (row instanceof CsvRow.Parsed parsed) {
                String[] cells = parsed.columns();
                for (int i = 0; i < Math.min(cells.length, values.size()); i++) {
                    if (cells[i] != null && !cells[i].equals(nullText)) {
                        values.get(i).add(cells[i]);
                    }
                }
            }
        }
        return values;
    }
}
