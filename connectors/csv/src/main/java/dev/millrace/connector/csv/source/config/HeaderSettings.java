package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.SettingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Field;
import org.jspecify.annotations.Nullable;

/**
 * Decides which names the columns of a file have.
 *
 * @param isFirstRow whether the first row names the columns
 * @param isOpen whether that depends on the first row: it does when it has names of {@code value.schema}
 * @param columns names from the settings; empty when the header has them
 * @param ofSchema names of the fields in {@code value.schema}
 * @param areExact whether settings find a column only by the exact letters of its name
 */
public record HeaderSettings(
        boolean isFirstRow, boolean isOpen, List<String> columns, List<String> ofSchema, boolean areExact) {

    /**
     * Reads the settings.
     *
     * @throws SettingException when nothing names the columns
     */
    static HeaderSettings of(AbstractConfig settings, Map<String, String> given, RecordSchemas schemas) {
        boolean isFirstRow = settings.getBoolean(CsvSourceSettings.FIRST_ROW_AS_HEADER);
        List<String> columns = settings.getList(CsvSourceSettings.COLUMNS);
        List<String> ofSchema = schemas.value() == null
                ? List.of()
                : schemas.value().fields().stream().map(Field::name).toList();
        if (!isFirstRow && columns.isEmpty() && ofSchema.isEmpty() && !schemas.findsTypes()) {
            throw SettingException.of(CsvSourceSettings.COLUMNS, "needed when {csv.first.row.as.header} is false");
        }
        boolean isOpen =
                !ofSchema.isEmpty() && columns.isEmpty() && !given.containsKey(CsvSourceSettings.FIRST_ROW_AS_HEADER);
        return new HeaderSettings(
                isFirstRow, isOpen, columns, ofSchema, settings.getBoolean(ParserSettings.CASE_SENSITIVE_NAMES));
    }

    /** Returns whether the first row has to be read to know the columns, or to skip it. */
    public boolean needsFirstRow() {
        return isFirstRow || (columns.isEmpty() && ofSchema.isEmpty());
    }

    /** Returns whether the first row of a file is its header. */
    public boolean isHeader(@Nullable String[] first) {
        if (!isOpen) {
            return isFirstRow;
        }
        long names = Arrays.stream(first)
                .filter(cell -> cell != null && ofSchema.stream().anyMatch(cell.strip()::equalsIgnoreCase))
                .count();
        return 2 * names >= Math.min(first.length, ofSchema.size());
    }

    /**
     * Returns the names of the columns.
     *
     * @param first the cells of the first row; null when it was not needed
     * @param isHeader whether that row is the header
     */
    public ColumnNames names(@Nullable String @Nullable [] first, boolean isHeader) {
        List<@Nullable String> names = new ArrayList<>(columns);
        if (names.isEmpty() && isHeader && first != null) {
            names.addAll(Arrays.asList(first));
        }
        if (names.isEmpty()) {
            names.addAll(ofSchema);
        }
        if (names.isEmpty() && first != null) {
            for (int i = 1; i <= first.length; i++) {
                names.add(String.format("column%02d", i));
            }
        }
        ColumnNames found = ColumnNames.of(names);
        return areExact ? found.exact() : found;
    }
}
