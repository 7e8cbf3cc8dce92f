package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.format.ColumnNames;
import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.source.file.FileLook;
import dev.millrace.connector.csv.source.file.FileOrder;
import dev.millrace.connector.csv.source.row.FieldSpec;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.csv.source.row.TableSearch;
import dev.millrace.connector.csv.source.row.TypeSearch;
import dev.millrace.connector.values.SettingException;
import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The settings of the source, typed and checked against each other. Immutable. */
public final class CsvSourceConfig {

    private final AbstractConfig settings;
    private final Map<String, String> given;
    private final CsvDialect dialect;
    private final RecordSchemas schemas;
    private final HeaderSettings header;
    private final FieldSettings fields;
    private final Pattern filePattern;
    private final MalformedRows malformedRows;
    private final Cleanup cleanup;
    private final Comparator<FileLook> fileOrder;
    // Needed for each row: a look-up in the settings takes as long as a column.
    private final String topic;
    private final boolean follow;
    private final TimestampMode timestampMode;

    /**
     * Reads the settings.
     *
     * @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy
     */
    public CsvSourceConfig(Map<String, String> properties) {
        this.given = Map.copyOf(properties);
        this.settings = new AbstractConfig(Settings.definition(properties), properties, false);
        TimeSettings times = TimeSettings.of(settings);
        this.filePattern = filePattern(settings.getString(Settings.INPUT_FILE_PATTERN));
        this.dialect = DialectSettings.dialect(settings);
        this.malformedRows = malformedRows(settings);
        this.topic = settings.getString(Settings.TOPIC);
        this.cleanup = Cleanup.of(settings);
        Boolean follows = settings.getBoolean(Settings.FOLLOW);
        this.follow = follows == null ? cleanup.isOn() : follows;
        this.timestampMode = timestampMode(settings);
        this.fileOrder = FileOrder.of(FileSettings.SORT_ATTRIBUTES, settings.getList(FileSettings.SORT_ATTRIBUTES));
        if (malformedRows == MalformedRows.DEAD_LETTER && malformedRowsTopic().isBlank()) {
            throw new SettingException(Settings.MALFORMED_ROWS_TOPIC, "needed with malformed.rows=dead-letter");
        }
        this.schemas = RecordSchemas.of(settings);
        this.header = HeaderSettings.of(settings, given, schemas);
        this.fields = new FieldSettings(settings, given, times, dialect.nulls() != CsvDialect.NullIndicator.NEITHER);
    }

    /** Returns the unparsed setting: only {@code PathList} can distinguish a comma in a name from a separator. */
    public String inputPath() {
        return given.getOrDefault(Settings.INPUT_PATH, "");
    }

    Pattern inputFilePattern() {
        return filePattern;
    }

    public String topic() {
        return topic;
    }

    public CsvDialect csvDialect() {
        return dialect;
    }

    public HeaderSettings header() {
        return header;
    }

    /** Returns the search for the parts of a table's format that the settings leave open. */
    public TableSearch tableSearch(Charset charset) {
        Integer linesAbove = given.containsKey(Settings.SKIP_LINES) ? settings.getInt(Settings.SKIP_LINES) : null;
        return new TableSearch(
                dialect.withCharset(charset),
                DialectSettings.isSeparatorGiven(settings),
                // A first row that may be a header or values can't be told from a title.
                linesAbove == null && header.isOpen() ? Integer.valueOf(0) : linesAbove,
                header.columns().size(),
                header.isFirstRow());
    }

    public int rowBytesMax() {
        return settings.getInt(Settings.ROW_MAX_BYTES);
    }

    public int bufferBytes() {
        return settings.getInt(Settings.FILE_BUFFER_BYTES);
    }

    public MalformedRows onMalformedRow() {
        return malformedRows;
    }

    public String malformedRowsTopic() {
        return settings.getString(Settings.MALFORMED_ROWS_TOPIC);
    }

    /** Returns whether to wait for more files. */
    public boolean follow() {
        return follow;
    }

    /** Returns whether files may grow. Files that are moved or deleted once they are read do not. */
    public boolean awaitsRows() {
        return follow && !cleanup.isOn();
    }

    public Cleanup cleanup() {
        return cleanup;
    }

    /** Returns whether the task fails at a file that can't be read, instead of going on with the next one. */
    public boolean haltsOnError() {
        return settings.getBoolean(Settings.HALT_ON_ERROR);
    }

    public Comparator<FileLook> fileOrder() {
        return fileOrder;
    }

    long fileMinimumAgeMs() {
        return settings.getLong(FileSettings.MINIMUM_AGE_MS);
    }

    /** Returns the extension of flags, or an empty text. */
    public String processingExtension() {
        return settings.getString(FileSettings.PROCESSING_EXTENSION);
    }

    boolean walksRecursively() {
        return settings.getBoolean(FileSettings.WALK_RECURSIVELY);
    }

    public boolean hasMetadataHeaders() {
        return settings.getString(FileSettings.METADATA_LOCATION).equalsIgnoreCase("HEADERS");
    }

    public TimestampMode timestampMode() {
        return timestampMode;
    }

    public boolean restartsChangedFile() {
        return settings.getString(Settings.FILE_CHANGED).equals("restart");
    }

    public int batchSize() {
        return settings.getInt(Settings.BATCH_SIZE);
    }

    public long emptyPollWaitMs() {
        return settings.getLong(Settings.EMPTY_POLL_WAIT_MS);
    }

    /** Returns whether columns get the types of their values. */
    public boolean findsTypes() {
        return schemas.findsTypes();
    }

    /** Returns whether the types keep all digits, and are found in all files. */
    public boolean findsExactTypes() {
        return settings.getBoolean(SchemaSettings.GENERATED_EXACT);
    }

    /** Starts the search for the type of a column. */
    public TypeSearch typeSearch(String column) {
        TypeSearch.Mode mode;
        if (!findsExactTypes()) {
            mode = TypeSearch.Mode.PLAIN;
        } else if (schemas.key().fields().stream().anyMatch(column::equalsIgnoreCase)) {
            mode = TypeSearch.Mode.EXACT_KEY;
        } else {
            mode = follow ? TypeSearch.Mode.EXACT_GROWING : TypeSearch.Mode.EXACT;
        }
        return new TypeSearch(column, fields.numberSymbols(""), mode);
    }

    /** Returns whether a column is read, and the settings leave its type open. */
    public boolean leavesTypeOpen(String column) {
        return fields.leavesTypeOpen(column);
    }

    /** Returns whether the settings name columns that only a file can confirm, other than those of {@code fields}. */
    public boolean requiresColumns() {
        return !settings.getList(Settings.REQUIRED_COLUMNS).isEmpty()
                || !settings.getList(SchemaSettings.GENERATED_KEY_FIELDS).isEmpty();
    }

    /** Returns the text that stands for null, if any. */
    public @Nullable String nullText() {
        return settings.getString(Settings.NULL_VALUE);
    }

    /** Returns whether a column is read, and the settings leave both its type and the format of numbers open. */
    public boolean leavesNumbersOpen(String column) {
        return fields.leavesNumbersOpen(column);
    }

    /** Returns whether the settings have a format of numbers for a column, or for all. */
    public boolean setsNumberFormat(String column) {
        return fields.setsNumberFormat(column);
    }

    /**
     * Returns the conversion of rows to records for a file with these columns.
     *
     * @param types found in the file; empty when types are not looked for
     * @throws SettingException when the settings don't match the columns
     */
    public RowShape shape(ColumnNames columns, Map<String, FoundType> types) {
        Schema value = schemas.value();
        List<FieldSpec> specs = value == null
                ? fields.ofColumns(columns, types)
                : value.fields().stream()
                        .map(field -> fields.ofSchema(field, columns))
                        .toList();
        requireColumns(specs.stream().map(FieldSpec::name).toList());
        try {
            return new RowShape(
                    columns,
                    specs,
                    schemas.valueStruct(),
                    schemas.key(),
                    timestampMode == TimestampMode.FIELD ? settings.getString(Settings.TIMESTAMP_FIELD) : null,
                    nullText());
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    value == null ? Settings.FIELDS : SchemaSettings.VALUE_SCHEMA, String.valueOf(e.getMessage()));
        }
    }

    /** An expression needs the exact name. A key finds its field in any letter case. */
    private void requireColumns(List<String> names) {
        for (String column : settings.getList(Settings.REQUIRED_COLUMNS)) {
            if (!names.contains(column)) {
                throw noColumn(Settings.REQUIRED_COLUMNS, column, names);
            }
        }
        List<String> key = schemas.key().fields();
        for (String setting : List.of(Settings.KEY_FIELDS, SchemaSettings.GENERATED_KEY_FIELDS)) {
            for (String column : key.equals(settings.getList(setting)) ? key : List.<String>of()) {
                if (ColumnNames.indexOf(names, column) < 0) {
                    throw noColumn(setting, column, names);
                }
            }
        }
    }

    private static SettingException noColumn(String setting, String column, List<String> names) {
        return new SettingException(
                setting, "there is no field '" + column + "'; choose among " + String.join(", ", names));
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
                && settings.getList(Settings.FIELDS).isEmpty()) {
            FieldNames.requireAmong(given, columns);
        }
    }

    private static MalformedRows malformedRows(AbstractConfig settings) {
        String setting = settings.getString(Settings.MALFORMED_ROWS);
        if (setting == null) {
            return settings.getBoolean(Settings.HALT_ON_ERROR) ? MalformedRows.FAIL : MalformedRows.SKIP;
        }
        return MalformedRows.of(setting);
    }

    private static TimestampMode timestampMode(AbstractConfig settings) {
        String name = settings.getString(FileSettings.TIMESTAMP_MODE);
        String field = settings.getString(Settings.TIMESTAMP_FIELD);
        if (name == null) {
            return field == null ? TimestampMode.PROCESS_TIME : TimestampMode.FIELD;
        }
        TimestampMode mode = TimestampMode.valueOf(name.toUpperCase(Locale.ROOT));
        if (mode == TimestampMode.FIELD && field == null) {
            throw new SettingException(
                    Settings.TIMESTAMP_FIELD, "needed with " + FileSettings.TIMESTAMP_MODE + "=FIELD");
        }
        return mode;
    }

    private static Pattern filePattern(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new SettingException(Settings.INPUT_FILE_PATTERN, "not a regular expression: " + e.getDescription());
        }
    }
}
