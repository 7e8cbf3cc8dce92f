package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.config.FieldSettings;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.NumberFormats;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.storage.source.config.MalformedRows;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.TypeSearch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Owns the types of the columns that a task has written, which only grow from row to row and from file to file. One thread at a time. */
final class TopicTypes {

    /** Enough for rare values, and read in some milliseconds. */
    private static final int SAMPLE_ROWS_MAX = 10_000;

    private static final int SAMPLE_BYTES_MAX = 1 << 20;
    private static final String IN_OFFSET = "type.";

    private final CsvSourceConfig config;
    private final FieldSettings fields;
    private final ColumnWarnings warnings;
    private final boolean surveys;
    private final Map<String, FoundType> types = new HashMap<>();
    private final Set<String> untyped = new TreeSet<>();

    /** @param surveys whether all files of the input decide the type of a new column, instead of its first rows */
    TopicTypes(CsvSourceConfig config, ColumnWarnings warnings, boolean surveys) {
        this.config = config;
        this.fields = config.fields();
        this.warnings = warnings;
        this.surveys = surveys;
    }

    static Map<String, Object> formatState(FileHeader header, Map<String, FoundType> ofFile) {
        Map<String, Object> state = header.start().toFormatState();
        ofFile.forEach((column, type) -> state.put(IN_OFFSET + column, type.toString()));
        return state;
    }

    private static Map<String, FoundType> stored(Map<String, Object> formatState) {
        Map<String, FoundType> stored = new HashMap<>();
        formatState.forEach((key, value) -> {
            if (key.startsWith(IN_OFFSET) && value instanceof String type) {
                stored.put(key.substring(IN_OFFSET.length()), FoundType.parse(type));
            }
        });
        return stored;
    }

    void restore(Map<String, Object> formatState) {
        stored(formatState).forEach((column, type) -> types.merge(column, type, FoundType::grownTo));
    }

    /** Takes the types of a file whose rows are read. */
    void putAll(Map<String, FoundType> ofFile) {
        types.putAll(ofFile);
    }

    /** Returns the columns for which a survey has found no type. */
    List<String> untyped() {
        return untyped.stream().anyMatch(fields::leavesTypeOpen) ? List.copyOf(untyped) : List.of();
    }

    /**
     * Returns the types of a file's columns: those of its offset, else the topic's, else those of a survey or of its first rows.
     *
     * @param hints warns of the columns of text that have numbers in another format
     */
    Map<String, FoundType> of(FileHeader header, Map<String, Object> formatState, ColumnWarnings hints)
            throws IOException {
        Map<String, FoundType> found = stored(formatState);
        if (!config.findsTypes() || !found.isEmpty()) {
            return config.findsTypes() ? found : Map.of();
        }
        List<String> names = header.columns().names();
        names.forEach(name -> found.computeIfAbsent(name, types::get));
        List<String> open =
                names.stream().filter(name -> !found.containsKey(name)).toList();
        if (surveys && !open.isEmpty()) {
            found.putAll(TypeSurvey.of(config, open).report(warnings));
            open.stream().filter(name -> !found.containsKey(name)).forEach(untyped::add);
        }
        if (!open.isEmpty() || (header.hasCommas() && found.values().stream().anyMatch(FoundType::hasDecimalComma))) {
            addFirstRows(header, found, hints);
        }
        return found;
    }

    /** Finds the missing types, and makes a column text if its points may have another meaning in this file. */
    private void addFirstRows(FileHeader header, Map<String, FoundType> found, ColumnWarnings hints)
            throws IOException {
        List<List<String>> sample = sample(header);
        boolean hasDecimalCommas = sample.stream().anyMatch(NumberFormats::hasDecimalCommas);
        for (int i = 0; i < sample.size(); i++) {
            String name = header.columns().names().get(i);
            List<String> values = sample.get(i);
            boolean isNew = !types.containsKey(name);
            FoundType known = found.getOrDefault(name, FoundType.TEXT);
            // The decimal comma may be that of another program's file, with semicolons.
            boolean doubtsPoints = known.hasDecimalComma()
                    ? header.hasCommas() && !hasDecimalCommas
                    : hasDecimalCommas && known.format() == null && isNew;
            List<Text> settings = doubtsPoints ? pointSettings(name, values) : List.of();
            if (!settings.isEmpty()) {
                found.put(name, FoundType.TEXT);
            } else if (isNew && FoundType.TEXT.equals(found.computeIfAbsent(name, column -> typeOf(column, values)))) {
                settings = NumberFormats.numberSettings(name, values);
            }
            if (!settings.isEmpty() && fields.leavesNumbersOpen(name)) {
                hints.onNumbersAsText(name, settings);
            }
        }
    }

    private List<Text> pointSettings(String column, List<String> values) {
        return fields.setsNumberFormat(column) ? List.of() : NumberFormats.pointSettings(values);
    }

    private FoundType typeOf(String column, List<String> values) {
        TypeSearch search = config.typeSearch(column);
        values.forEach(search::add);
        return search.type();
    }

    /** Returns the values of each column in the first rows, without those that stand for null. */
    private List<List<String>> sample(FileHeader header) throws IOException {
        List<List<String>> values = new ArrayList<>();
        header.columns().names().forEach(name -> values.add(new ArrayList<>()));
        RowReader reader = header.rows(null);
        boolean endIsFinal = header.file().endIsFinal();
        String nullText = config.nullText();
        long end = reader.offset() + SAMPLE_BYTES_MAX;
        for (int row = 0; row < SAMPLE_ROWS_MAX && reader.advance(endIsFinal) && reader.offset() < end; row++) {
            RowCells cells = reader.cells();
            for (int i = 0; cells != null && i < Math.min(cells.count(), values.size()); i++) {
                String cell = cells.text(i);
                if (cell != null && !cell.equals(nullText)) {
                    values.get(i).add(cell);
                }
            }
        }
        return values;
    }

    /** Widens the type of one column among a file's types, so that it holds the cell of a row. Returns false if no type may. */
    boolean widen(FileHeader header, Map<String, FoundType> ofFile, String[] row, int index) {
        String column = header.columns().names().get(index);
        FoundType type = ofFile.get(column);
        if (type == null || !fields.leavesTypeOpen(column)) {
            return false;
        }
        // Between semicolons, 1.500 may be a whole number. The keys 1.1 and 1.10 would become one.
        List<String> cell = List.of(row[index]);
        boolean isAmbiguous = !header.hasCommas()
                && type.format() == null
                && !pointSettings(column, cell).isEmpty();
        FoundType wider = isAmbiguous || config.isKey(column) ? FoundType.TEXT : type.widerFor(typeOf(column, cell));
        ofFile.put(column, wider);
        if (!wider.equals(FoundType.TEXT)
                && !header.shape(ofFile).unfitColumns(row).contains(index)) {
            return true;
        }
        // A user who sets malformed rows aside wants one such row less than a column of text.
        ofFile.put(column, FoundType.TEXT);
        return config.files().onMalformedRow() == MalformedRows.FAIL;
    }
}
