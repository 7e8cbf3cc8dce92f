package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.RecordColumns;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The definitions of the settings. Files and records have the names of Aiven's and Confluent's file sinks, rows those of the CSV
 * source.
 */
final class Settings {

    static final String OUTPUT_PATH = "output.path";
    static final String FILE_NAME = "file.name.template";
    static final String REPLACE = "file.replace";
    static final String TABLE_TOPICS = "table.topics";
    static final String COMPRESSION = "file.compression.type";
    static final String MAX_RECORDS = "file.max.records";
    static final String MAX_BYTES = "file.max.bytes";
    static final String ROTATE_MS = "rotate.interval.ms";
    static final String IDLE_MS = "rotate.idle.ms";
    static final String TIMEZONE = "timezone";
    static final String PARTS = "format.output.fields";
    static final String FIELDS = "fields";
    static final String NESTED = "nested.values";
    static final String NULL_VALUES = "behavior.on.null.values";
    static final String HEADER = "csv.first.row.as.header";
    static final String SEPARATOR = "csv.separator.char";
    static final String QUOTE = "csv.quote.char";
    static final String QUOTE_MODE = "csv.quote.mode";
    static final String LINE_END = "csv.line.separator";
    static final String CHARSET = "csv.file.charset";
    static final String BYTE_ORDER_MARK = "csv.byte.order.mark";
    static final String NULL_VALUE = "csv.null.value";
    static final String KEEP_FORMULAS = "csv.keep.formulas";

    static final ConfigDef DEFINITION = new ConfigDef()
            .define(
                    OUTPUT_PATH,
                    ConfigDef.Type.STRING,
                    ConfigDef.NO_DEFAULT_VALUE,
                    new ConfigDef.NonEmptyString(),
                    Importance.HIGH,
                    "The folder for the files. It is created if it is missing.")
            .define(
                    FILE_NAME,
                    ConfigDef.Type.STRING,
                    "{{topic}}-{{partition}}-{{start_offset:padding=true}}.csv",
                    new ConfigDef.NonEmptyString(),
                    Importance.HIGH,
                    "The names of files, with folders if you like. Variables: {{topic}}, {{partition}}, {{start_offset}} (of the"
                            + " file's first record), {{timestamp:unit=yyyy-MM-dd}} (the record's time), {{field:name=NAME}}, and {{suffix}} (partition and offset, unless the name is free without them).")
            .define(
                    REPLACE,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    Importance.LOW,
                    "Whether the files that are written with this setting are deleted when their topic was created again: the last 10,000 of each partition.")
            .define(
                    TABLE_TOPICS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    Importance.MEDIUM,
                    "The topics that are tables: a partition has one file with the last row of each key.")
            .define(
                    COMPRESSION,
                    ConfigDef.Type.STRING,
                    "none",
                    ConfigDef.CaseInsensitiveValidString.in("none", "gzip"),
                    Importance.MEDIUM,
                    "none or gzip. Compressed files have .gz added to their names.")
            .define(
                    MAX_RECORDS,
                    ConfigDef.Type.LONG,
                    0L,
                    ConfigDef.Range.atLeast(0),
                    Importance.HIGH,
                    "The number of records after which a file is finished; 0 for no limit.")
            .define(
                    MAX_BYTES,
                    ConfigDef.Type.LONG,
                    0L,
                    ConfigDef.Range.atLeast(0),
                    Importance.MEDIUM,
                    "The size in bytes at which a file is finished; 0 for no limit.")
            .define(
                    ROTATE_MS,
                    ConfigDef.Type.LONG,
                    60_000L,
                    ConfigDef.Range.atLeast(1),
                    Importance.HIGH,
                    "The time after which a file is finished, in milliseconds since its first record arrived.")
            .define(
                    IDLE_MS,
                    ConfigDef.Type.LONG,
                    0L,
                    ConfigDef.Range.atLeast(0),
                    Importance.LOW,
                    "The time without a record after which a file is finished, in milliseconds; 0 for no limit.")
            .define(
                    TIMEZONE,
                    ConfigDef.Type.STRING,
                    "UTC",
                    Importance.MEDIUM,
                    "The time zone of timestamps in rows and file names, such as Europe/Berlin.")
            .define(
                    PARTS,
                    ConfigDef.Type.LIST,
                    List.of("value"),
                    Importance.MEDIUM,
                    "The parts of a record to write, in the order of their columns: " + RecordColumns.PARTS + ".")
            .define(
                    FIELDS,
                    ConfigDef.Type.LIST,
                    List.of(),
                    Importance.MEDIUM,
                    "The fields of the value to write, in order; address.city is a nested one. All when empty.")
            .define(
                    NESTED,
                    ConfigDef.Type.STRING,
                    "json",
                    ConfigDef.CaseInsensitiveValidString.in("json", "flatten"),
                    Importance.MEDIUM,
                    "Nested fields are JSON text in one column, or have columns of their own with flatten. Lists are JSON in"
                            + " either case.")
            .define(
                    NULL_VALUES,
                    ConfigDef.Type.STRING,
                    "fail",
                    ConfigDef.CaseInsensitiveValidString.in("fail", "ignore", "write"),
                    Importance.MEDIUM,
                    "The handling of a record without a value: fail (or go to the dead letter queue), ignore, or write"
                            + " its key and other parts.")
            .define(
                    HEADER,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.MEDIUM,
                    "Whether the first row of a file names its columns.")
            .define(
                    SEPARATOR,
                    ConfigDef.Type.STRING,
                    ",",
                    Importance.MEDIUM,
                    "The separator of columns: a character, or its decimal code (9 is a tab).")
            .define(QUOTE, ConfigDef.Type.STRING, "\"", Importance.LOW, "The quote: a character, or its decimal code.")
            .define(
                    QUOTE_MODE,
                    ConfigDef.Type.STRING,
                    "minimal",
                    ConfigDef.CaseInsensitiveValidString.in("minimal", "non_numeric", "all_non_null"),
                    Importance.LOW,
                    "The columns with quotes: minimal (where a reader needs them), non_numeric or all_non_null.")
            .define(
                    LINE_END,
                    ConfigDef.Type.STRING,
                    "LF",
                    ConfigDef.CaseInsensitiveValidString.in("LF", "CRLF"),
                    Importance.LOW,
                    "The end of a row: LF or CRLF.")
            .define(CHARSET, ConfigDef.Type.STRING, "UTF-8", Importance.MEDIUM, "The charset of the files.")
            .define(
                    BYTE_ORDER_MARK,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    Importance.MEDIUM,
                    "Whether files begin with a byte order mark, by which Excel recognises Unicode.")
            .define(
                    NULL_VALUE,
                    ConfigDef.Type.STRING,
                    "",
                    Importance.MEDIUM,
                    "The text for null, such as \\N. By default nothing; empty text is \"\".")
            .define(
                    KEEP_FORMULAS,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    Importance.MEDIUM,
                    "Whether text that a spreadsheet would run as a formula is written unchanged. Otherwise an apostrophe"
                            + " precedes it.");

    private Settings() {}
}
