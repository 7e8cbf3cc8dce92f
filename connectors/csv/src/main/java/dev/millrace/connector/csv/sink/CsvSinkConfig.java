package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.sink.row.FileNameTemplate;
import dev.millrace.connector.csv.sink.row.RecordColumns;
import dev.millrace.connector.csv.sink.row.RowFormat;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.values.SettingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** The settings of the sink, typed and checked against each other. Immutable. */
public final class CsvSinkConfig {

    public static final ConfigDef DEFINITION = Settings.DEFINITION;

    /** The reaction to a record without a value. */
    enum NullValues {
        FAIL,
        IGNORE,
        WRITE
    }

    private static final Pattern CHARACTER_CODE = Pattern.compile("[0-9]{1,3}");

    private final AbstractConfig settings;
    private final String connector;
    private final Path output;
    private final RowFormat format;
    private final FileNameTemplate fileName;
    private final RecordColumns columns;

    /** @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy */
    public CsvSinkConfig(Map<String, String> properties) {
        settings = new AbstractConfig(DEFINITION, properties, false);
        connector = Objects.requireNonNullElse(properties.get("name"), "csv-sink");
        output = outputFolder();
        format = format(zone());
        fileName = fileName(properties);
        columns = columns();
        if (writesByteOrderMark() && !format.charset().name().startsWith("UTF-")) {
            throw new SettingException(Settings.BYTE_ORDER_MARK, "only Unicode has one: set csv.file.charset=UTF-8");
        }
        if (fileName.dependsOnRecord()
                && !settings.getList(Settings.TABLE_TOPICS).isEmpty()) {
            throw new SettingException(
                    Settings.FILE_NAME,
                    "a topic in table.topics has one file: remove {{timestamp}} and {{field}}, or empty table.topics");
        }
        if (nullValues() == NullValues.WRITE && settings.getList(Settings.PARTS).equals(List.of("value"))) {
            throw new SettingException(
                    Settings.NULL_VALUES, "write needs more than the value in format.output.fields, such as key,value");
        }
    }

    /**
     * Checks the settings and the right to write to the folder.
     *
     * @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy
     */
    public static void check(Map<String, String> properties) {
        CsvSinkConfig config = new CsvSinkConfig(properties);
        config.requireOwnFile();
        Path existing = config.output();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing)) {
            throw new SettingException(Settings.OUTPUT_PATH, existing + " is no folder");
        }
        if (!Files.isWritable(existing)) {
            throw new SettingException(
                    Settings.OUTPUT_PATH, "user " + System.getProperty("user.name") + " may not write to " + existing);
        }
    }

    /** Refuses the one file of a template if it exists, and this connector has never written to the folder. */
    private void requireOwnFile() {
        Optional<Path> file = fileName.fixedName().map(output::resolve).filter(Files::exists);
        if (file.isPresent() && !Files.exists(ManifestFile.folder(output, connector))) {
            throw new SettingException(
                    Settings.FILE_NAME,
                    file.get() + " exists and is not replaced: move it away, or choose another name");
        }
    }

    private Path outputFolder() {
        try {
            return Path.of(settings.getString(Settings.OUTPUT_PATH))
                    .toAbsolutePath()
                    .normalize();
        } catch (InvalidPathException e) {
            throw new SettingException(Settings.OUTPUT_PATH, "is no path: " + e.getMessage());
        }
    }

    private ZoneId zone() {
        String zone = settings.getString(Settings.TIMEZONE);
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw new SettingException(
                    Settings.TIMEZONE, "no time zone '" + zone + "'; expected UTC, Europe/Berlin or +02:00");
        }
    }

    private RowFormat format(ZoneId zone) {
        CsvDialect dialect = dialect();
        String nullText = settings.getString(Settings.NULL_VALUE);
        if (nullText.chars()
                .anyMatch(c -> c == dialect.separator() || c == dialect.quote() || c == '\n' || c == '\r')) {
            throw new SettingException(Settings.NULL_VALUE, "must be without separators, quotes and line ends");
        }
        if (!RowPrinter.survives(nullText, dialect.charset())) {
            throw new SettingException(Settings.NULL_VALUE, "has a character that " + dialect.charset() + " lacks");
        }
        return new RowFormat(
                dialect.separator(),
                (char) dialect.quote(),
                RowFormat.Quotes.valueOf(choice(Settings.QUOTE_MODE)),
                choice(Settings.LINE_END).equals("CRLF") ? "\r\n" : "\n",
                dialect.charset(),
                nullText,
                settings.getBoolean(Settings.KEEP_FORMULAS),
                zone);
    }

    /** Returns a dialect that the CSV source can read. */
    private CsvDialect dialect() {
        String name = settings.getString(Settings.CHARSET);
        Charset charset;
        try {
            charset = Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    Settings.CHARSET, "no charset '" + name + "'; well-known ones are UTF-8 and windows-1252");
        }
        // Java would write a byte order mark before each row.
        charset = charset.equals(StandardCharsets.UTF_16) ? StandardCharsets.UTF_16BE : charset;
        try {
            return new CsvDialect(
                    character(Settings.SEPARATOR),
                    character(Settings.QUOTE),
                    CsvDialect.NONE,
                    charset,
                    CsvDialect.NullIndicator.NEITHER);
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            throw new SettingException(reason.startsWith("charset") ? Settings.CHARSET : Settings.SEPARATOR, reason);
        }
    }

    private char character(String setting) {
        String text = settings.getString(setting);
        if (text.length() == 1 && !Character.isDigit(text.charAt(0))) {
            return text.charAt(0);
        }
        if (CHARACTER_CODE.matcher(text).matches()) {
            return (char) Integer.parseInt(text);
        }
        throw new SettingException(
                setting, "'" + text + "' is neither a character nor the decimal code of one; 9 is a tab");
    }

    private FileNameTemplate fileName(Map<String, String> properties) {
        FileNameTemplate template;
        try {
            template = new FileNameTemplate(settings.getString(Settings.FILE_NAME), format.zone());
        } catch (IllegalArgumentException e) {
            throw new SettingException(Settings.FILE_NAME, String.valueOf(e.getMessage()));
        }
        String topics = Objects.requireNonNullElse(properties.get("topics"), "");
        if (!template.namesTopic() && (topics.contains(",") || properties.containsKey("topics.regex"))) {
            throw new SettingException(Settings.FILE_NAME, "add {{topic}}, as there is more than one");
        }
        return template;
    }

    private RecordColumns columns() {
        List<String> parts = settings.getList(Settings.PARTS);
        if (parts.isEmpty()) {
            throw new SettingException(Settings.PARTS, "name at least one of " + RecordColumns.PARTS);
        }
        try {
            return new RecordColumns(
                    parts,
                    settings.getList(Settings.FIELDS),
                    choice(Settings.NESTED).equals("FLATTEN"));
        } catch (IllegalArgumentException e) {
            throw new SettingException(Settings.PARTS, String.valueOf(e.getMessage()));
        }
    }

    private String choice(String setting) {
        return settings.getString(setting).toUpperCase(Locale.ROOT);
    }

    /** Returns the connector's name. */
    String connector() {
        return connector;
    }

    Path output() {
        return output;
    }

    FileNameTemplate fileName() {
        return fileName;
    }

    /** Returns whether finished files give way to those of a new topic. */
    boolean replacesFiles() {
        return settings.getBoolean(Settings.REPLACE);
    }

    boolean isTable(String topic) {
        return settings.getList(Settings.TABLE_TOPICS).contains(topic);
    }

    boolean compresses() {
        return choice(Settings.COMPRESSION).equals("GZIP");
    }

    RollLimits rollLimits() {
        return new RollLimits(
                settings.getLong(Settings.MAX_RECORDS),
                settings.getLong(Settings.MAX_BYTES),
                settings.getLong(Settings.ROTATE_MS),
                settings.getLong(Settings.IDLE_MS));
    }

    RecordColumns recordColumns() {
        return columns;
    }

    NullValues nullValues() {
        return NullValues.valueOf(choice(Settings.NULL_VALUES));
    }

    RowFormat rowFormat() {
        return format;
    }

    boolean hasHeader() {
        return settings.getBoolean(Settings.HEADER);
    }

    boolean writesByteOrderMark() {
        return settings.getBoolean(Settings.BYTE_ORDER_MARK);
    }
}
