package dev.millrace.connector.csv.source.config;

import static dev.millrace.connector.csv.source.config.ParserSettings.flag;
import static dev.millrace.connector.csv.source.config.ParserSettings.text;

import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.rows.connect.TypeNames;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The definitions of the settings. Names are those of the spooldir connectors where these have the setting.
 *
 * <p>Settings of a field are {@code field.NAME.SETTING}. The definition has a key for each field that the config names, so
 * that a validation shows which settings are known.
 */
public final class CsvSourceSettings {
    static final String FIRST_ROW_AS_HEADER = "csv.first.row.as.header";
    static final String COLUMNS = "csv.columns";
    public static final String SEPARATOR = "csv.separator.char";
    static final String QUOTE = "csv.quote.char";
    static final String ESCAPE = "csv.escape.char";
    static final String CHARSET = "csv.file.charset";
    static final String ENCODING_ERRORS = "csv.encoding.errors";
    static final String SKIP_LINES = "csv.skip.lines";
    static final String IGNORE_BLANKS = "csv.ignore.leading.whitespace";
    static final String FILL_SHORT_ROWS = "csv.fill.short.rows";
    public static final String NULL_INDICATOR = "csv.null.field.indicator";
    public static final String SKIP_NULL_ROWS = "csv.skip.null.rows";
    static final String NULL_VALUE = "csv.null.value";
    static final String RESTORE_FORMULAS = "csv.restore.formulas";
    static final String DECIMAL = "csv.decimal.char";
    static final String THOUSANDS = "csv.thousands.char";
    static final String ROW_MAX_BYTES = "row.max.bytes";
    public static final String REQUIRED_COLUMNS = "required.columns";
    static final String KEY_FIELDS = "key.fields";
    static final String TIMEZONE = "parser.timestamp.timezone";
    static final String FILE_BUFFER_BYTES = "file.buffer.size.bytes";

    static final String AUTO = "auto";
    static final String REPLACE = "replace";

    static final List<String> OF_FIELDS =
            List.of("column", "type", "format", "optional", "default", "strip", "decimal", "thousands");
    /** The limit of Java arrays is 2 GiB; brokers refuse smaller records. */
    private static final int ROW_BYTES_LIMIT = 1 << 30;

    private CsvSourceSettings() {}

    public static ConfigDef definition(Map<String, String> properties) {
        ConfigDef definition = ParserSettings.define(SchemaSettings.define(FileSettings.definition(".*\\.csv")))
                .define(
                        FIRST_ROW_AS_HEADER,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        ConfigDef.Importance.MEDIUM,
                        "Whether the first row names the columns; white space around names is dropped. If csv.columns is set,"
                                + " the row is skipped.")
                .define(
                        COLUMNS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.MEDIUM,
                        "Names of the columns, in order, for files without a good header.")
                .define(
                        SEPARATOR,
                        ConfigDef.Type.STRING,
                        AUTO,
                        ConfigDef.Importance.MEDIUM,
                        "The separator of columns: a character, or its decimal code (9 is a tab). With auto it is detected in the first rows, "
                                + "whether it is a comma, a semicolon, a tab or a vertical bar.")
                .define(
                        CHARSET,
                        ConfigDef.Type.STRING,
                        "UTF-8",
                        ConfigDef.Importance.MEDIUM,
                        "The charset of files without a byte order mark: UTF-16, or any charset that extends ASCII.")
                .define(
                        ENCODING_ERRORS,
                        ConfigDef.Type.STRING,
                        "strict",
                        ConfigDef.ValidString.in("strict", REPLACE),
                        ConfigDef.Importance.LOW,
                        "The handling of bytes that are invalid in the charset: strict makes their row malformed, replace puts U+FFFD "
                                + "in their place.")
                .define(
                        SKIP_LINES,
                        ConfigDef.Type.INT,
                        0,
                        ConfigDef.Range.atLeast(0),
                        ConfigDef.Importance.LOW,
                        "Physical lines at the beginning of each file that are no rows. When not set, titles above the header are "
                                + "left out where they are clear.")
                .define(
                        NULL_INDICATOR,
                        ConfigDef.Type.STRING,
                        "NEITHER",
                        ConfigDef.CaseInsensitiveValidString.in("NEITHER", "EMPTY_SEPARATORS", "EMPTY_QUOTES", "BOTH"),
                        ConfigDef.Importance.LOW,
                        "The empty columns that are null instead of empty text: NEITHER, EMPTY_SEPARATORS (those without"
                                + " quotes), EMPTY_QUOTES or BOTH.")
                .define(
                        REQUIRED_COLUMNS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.LOW,
                        "Fields that the records must have under exactly these names, such as those that transforms read.")
                .define(
                        ROW_MAX_BYTES,
                        ConfigDef.Type.INT,
                        1 << 20,
                        ConfigDef.Range.between(1, ROW_BYTES_LIMIT),
                        ConfigDef.Importance.LOW,
                        "The largest size of a row in bytes. A longer one is malformed. Limits the memory, and the search for the end of an unclosed quote.")
                .define(
                        DeclaredFields.FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.HIGH,
                        "Fields of the record, in order; each has settings field.NAME.*. All columns when empty.")
                .define(
                        KEY_FIELDS,
                        ConfigDef.Type.LIST,
                        List.of(),
                        ConfigDef.Importance.MEDIUM,
                        "Fields of the record's key. One field becomes a value, several become a struct.")
                .define(
                        FILE_BUFFER_BYTES,
                        ConfigDef.Type.INT,
                        256 * 1024,
                        ConfigDef.Range.between(1, ROW_BYTES_LIMIT),
                        ConfigDef.Importance.LOW,
                        "The size of the read buffer in bytes. It grows to the longest row.");
        text(definition, QUOTE, "\"", "The quote: a character, or its decimal code; 0 for none.");
        text(
                definition,
                ESCAPE,
                "0",
                "The escape character, or its decimal code; 0 for none. A doubled quote needs none.");
        text(definition, NULL_VALUE, null, "Text that stands for null, such as \\N.");
        text(definition, DECIMAL, ".", "The decimal separator of numbers: a character, or its decimal code.");
        text(
                definition,
                THOUSANDS,
                "",
                "The optional thousands separator of numbers: a character, or its decimal code. 32, a blank, includes"
                        + " no-break spaces.");
        text(definition, TIMEZONE, "UTC", "The time zone of times without one.");
        flag(
                definition,
                IGNORE_BLANKS,
                "Whether blanks around a column are dropped, also before its quote, as in 1, \"Lee, Ann\". Otherwise they are part of its text.");
        flag(
                definition,
                SKIP_NULL_ROWS,
                "Whether a line of separators is left out even if csv.null.field.indicator makes its columns null.");
        flag(
                definition,
                FILL_SHORT_ROWS,
                "Whether a row with too few columns gets empty ones. An empty line is then a row too.");
        flag(
                definition,
                RESTORE_FORMULAS,
                "Whether the apostrophe that the CSV sink puts before a formula is dropped.");
        for (String name : DeclaredFields.names(properties)) {
            String prefix = "field." + name + ".";
            definition
                    .define(
                            prefix + "column",
                            ConfigDef.Type.STRING,
                            null,
                            ConfigDef.Importance.MEDIUM,
                            "The field's column; by default the one with its name. Empty when the file has none: each row then"
                                    + " gets the default or null.")
                    .define(
                            prefix + "type",
                            ConfigDef.Type.STRING,
                            "string",
                            ConfigDef.Importance.MEDIUM,
                            "One of: " + TypeNames.ALL + ".")
                    .define(
                            prefix + "format",
                            ConfigDef.Type.STRING,
                            null,
                            ConfigDef.Importance.MEDIUM,
                            "The format of a moment: epoch-ms, epoch-s, snowflake, iso-8601 (the default of timestamp and date),"
                                    + " or a pattern such as yyyy-MM-dd HH:mm:ss. Of several, separated by commas, the first that fits is"
                                    + " used. The type is then a timestamp, date, or int64 for milliseconds since the epoch.")
                    .define(
                            prefix + "optional",
                            ConfigDef.Type.BOOLEAN,
                            null,
                            ConfigDef.Importance.MEDIUM,
                            "Whether the field may be null; an empty column then is, unless it is text. The default is true, but"
                                    + " false for text, the key's fields and the record's time where the dialect has no nulls.");
            text(definition, prefix + "default", null, "The value of an empty or missing column.");
            text(definition, prefix + "strip", "", "Characters to take away around the text.");
            text(definition, prefix + "decimal", null, "Replaces csv.decimal.char for this field.");
            text(definition, prefix + "thousands", null, "Replaces csv.thousands.char for this field.");
        }
        return definition;
    }
}
