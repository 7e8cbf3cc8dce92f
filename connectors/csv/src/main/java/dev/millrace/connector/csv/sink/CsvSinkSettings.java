package dev.millrace.connector.csv.sink;

import dev.millrace.connector.storage.sink.SinkSettings;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The definitions of the settings. Those of rows have the names of the CSV source. */
public final class CsvSinkSettings {
    static final String HEADER = "csv.first.row.as.header";
    public static final String SEPARATOR = "csv.separator.char";
    static final String QUOTE = "csv.quote.char";
    static final String QUOTE_MODE = "csv.quote.mode";
    static final String LINE_END = "csv.line.separator";
    static final String CHARSET = "csv.file.charset";
    static final String BYTE_ORDER_MARK = "csv.byte.order.mark";
    static final String NULL_VALUE = "csv.null.value";
    public static final String KEEP_FORMULAS = "csv.keep.formulas";

    public static final ConfigDef DEFINITION = SinkSettings.withCompression(SinkSettings.definition(".csv"))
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

    private CsvSinkSettings() {}
}
