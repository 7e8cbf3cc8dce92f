package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.source.row.FieldSpec;
import dev.millrace.connector.csv.source.row.FieldType;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.csv.source.row.TableSearch;
import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.TypeSearch;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The settings of the source, typed and checked against each other. Immutable. */
public final class CsvSourceConfig {

    private final AbstractConfig settings;
    private final Map<String, String> given;
    private final SourceConfig files;
    private final CsvDialect dialect;
    private final RecordSchemas schemas;
    private final HeaderSettings header;
    private final FieldSettings fields;

    /**
     * Reads the settings.
     *
     * @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy
     */
    public CsvSourceConfig(Map<String, String> properties) {
        this.given = Map.copyOf(properties);
        this.settings = new AbstractConfig(CsvSourceSettings.definition(properties), properties, false);
        this.files = new SourceConfig(settings);
        this.dialect = DialectSettings.dialect(settings);
        this.schemas = RecordSchemas.of(settings);
        this.header = HeaderSettings.of(settings, given, schemas);
        this.fields = new FieldSettings(settings, given, dialect.nulls() != CsvDialect.NullIndicator.NEITHER);
    }

    public SourceConfig files() {
        return files;
    }

    public CsvDialect csvDialect() {
        return dialect;
    }

    public KeyShape key() {
        return schemas.key();
    }

    public HeaderSettings header() {
        return header;
    }

    /** Returns the search for the parts of a table's format that the settings leave open. */
    public TableSearch tableSearch(Charset charset) {
        Integer linesAbove =
                given.containsKey(CsvSourceSettings.SKIP_LINES) ? settings.getInt(CsvSourceSettings.SKIP_LINES) : null;
        return new TableSearch(
                dialect.withCharset(charset),
                DialectSettings.isSeparatorGiven(settings),
                // A first row that may be a header or values can't be told from a title.
                linesAbove == null && header.isOpen() ? Integer.valueOf(0) : linesAbove,
                header.columns().size(),
                header.isFirstRow());
    }

    public int rowBytesMax() {
        return settings.getInt(CsvSourceSettings.ROW_MAX_BYTES);
    }

    public int bufferBytes() {
        return settings.getInt(CsvSourceSettings.FILE_BUFFER_BYTES);
    }

    /** Returns whether columns get the types of their values. */
    public boolean findsTypes() {
        return schemas.findsTypes();
    }

    /** Returns whether the types keep all digits, and are found in all files. */
    public boolean findsExactTypes() {
        return settings.getBoolean(SchemaSettings.GENERATED_EXACT);
    }

    /** Returns whether a blank after each separator is taken for a part of the separator. */
    public boolean findsPadding() {
        return findsExactTypes() && !given.containsKey(CsvSourceSettings.IGNORE_BLANKS);
    }

    public boolean isKey(String column) {
        return schemas.key().fields().stream().anyMatch(column::equalsIgnoreCase);
    }

    /** Returns the connector's own settings among the given ones. Equal ones read a file alike. */
    public Map<String, String> ownSettings() {
        Map<String, String> own = new HashMap<>(given);
        own.keySet().retainAll(settings.values().keySet());
        return own;
    }

    /** Starts the search for the type of a column. */
    public TypeSearch typeSearch(String column) {
        TypeSearch.Mode mode;
        if (!findsExactTypes()) {
            mode = TypeSearch.Mode.PLAIN;
        } else if (isKey(column)) {
            mode = TypeSearch.Mode.EXACT_KEY;
        } else {
            mode = files.follow() ? TypeSearch.Mode.EXACT_GROWING : TypeSearch.Mode.EXACT;
        }
        return new TypeSearch(column, fields.numberSymbols(""), mode, !fields.setsNumberFormat(column));
    }

    public FieldSettings fields() {
        return fields;
    }

    /** Returns whether the settings name columns that only a file can confirm, other than those of {@code fields}. */
    public boolean requiresColumns() {
        return !settings.getList(CsvSourceSettings.REQUIRED_COLUMNS).isEmpty()
                || !settings.getList(SchemaSettings.GENERATED_KEY_FIELDS).isEmpty();
    }

    /** Returns the text that stands for null, if any. */
    public @Nullable String nullText() {
        return settings.getString(CsvSourceSettings.NULL_VALUE);
    }

    /**
     * Returns the conversion of rows to records for a file with these columns.
     *
     * @param types found in the file; empty when types are not looked for
     * @param folderFields become fields of text, unless the file has them
     * @throws SettingException when the settings don't match the columns
     */
    public RowShape shape(
            ColumnNames columns, Map<String, FoundType> types, Map<String, @Nullable String> folderFields) {
        Schema value = schemas.value();
        List<FieldSpec> specs = new ArrayList<>(
                value == null
                        ? fields.ofColumns(columns, types)
                        : value.fields().stream()
                                .map(field -> fields.ofSchema(field, columns))
                                .toList());
        folderFields.forEach((name, text) -> {
            if (specs.stream().noneMatch(spec -> spec.name().equalsIgnoreCase(name))) {
                specs.add(new FieldSpec(name, "", FieldType.STRING, true, text, "", true));
            }
        });
        requireColumns(specs.stream().map(FieldSpec::name).toList());
        return SettingValues.read(
                value == null ? DeclaredFields.FIELDS : SchemaSettings.VALUE_SCHEMA,
                () -> new RowShape(columns, specs, schemas.valueStruct(), key(), files.timestampField(), nullText()));
    }

    /** An expression needs the exact name. A key finds its field in any letter case. */
    private void requireColumns(List<String> names) {
        for (String column : settings.getList(CsvSourceSettings.REQUIRED_COLUMNS)) {
            if (!names.contains(column)) {
                throw noColumn(CsvSourceSettings.REQUIRED_COLUMNS, column, names);
            }
        }
        List<String> key = schemas.key().fields();
        for (String setting : List.of(CsvSourceSettings.KEY_FIELDS, SchemaSettings.GENERATED_KEY_FIELDS)) {
            for (String column : key.equals(settings.getList(setting)) ? key : List.<String>of()) {
                if (ColumnNames.indexOf(names, column) < 0) {
                    throw noColumn(setting, column, names);
                }
            }
        }
    }

    private static SettingException noColumn(String setting, String column, List<String> names) {
        return SettingException.of(
                setting, "there is no field '{}'; choose among {}", Term.column(column), String.join(", ", names));
    }

    /**
     * Refuses the settings of a field that none of the files has, if the types are exact. Other configs may serve files of several
     * layouts.
     *
     * @param columns those of all files
     */
    public void requireFieldsAmong(List<String> columns) {
        if (findsExactTypes()
                && !columns.isEmpty()
                && settings.getList(DeclaredFields.FIELDS).isEmpty()) {
            DeclaredFields.forEachSetting(given.keySet(), (key, field) -> {
                if (columns.stream().noneMatch(field::equalsIgnoreCase)) {
                    throw noColumn(key, field, columns);
                }
            });
        }
    }
}
