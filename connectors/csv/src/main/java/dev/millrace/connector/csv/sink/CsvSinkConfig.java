package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.format.CharacterSettings;
import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.sink.row.RowFormat;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.store.local.FileOpener;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;

/** The settings of the sink, typed and checked against each other. Immutable. */
final class CsvSinkConfig {

    private final AbstractConfig settings;
    private final SinkConfig files;
    private final RowFormat format;

    /** @throws org.apache.kafka.common.config.ConfigException naming the setting and the remedy */
    CsvSinkConfig(Map<String, String> properties, FileOpener opener) {
        settings = new AbstractConfig(CsvSinkSettings.DEFINITION, properties, false);
        files = new SinkConfig(settings, ".csv-sink", new Stores(settings, opener));
        format = format(files.zone());
        if (writesByteOrderMark() && !format.charset().name().startsWith("UTF-")) {
            throw SettingException.of(
                    CsvSinkSettings.BYTE_ORDER_MARK, "only Unicode has one: set {csv.file.charset=UTF-8}");
        }
    }

    private RowFormat format(ZoneId zone) {
        CsvDialect dialect = dialect();
        String nullText = settings.getString(CsvSinkSettings.NULL_VALUE);
        if (nullText.chars()
                .anyMatch(c -> c == dialect.separator() || c == dialect.quote() || c == '\n' || c == '\r')) {
            throw new SettingException(CsvSinkSettings.NULL_VALUE, "must be without separators, quotes and line ends");
        }
        if (!RowPrinter.survives(nullText, dialect.charset())) {
            throw new SettingException(
                    CsvSinkSettings.NULL_VALUE, "has a character that " + dialect.charset() + " lacks");
        }
        return new RowFormat(
                dialect.separator(),
                (char) dialect.quote(),
                SettingValues.choice(settings, CsvSinkSettings.QUOTE_MODE, RowFormat.Quotes.class),
                settings.getString(CsvSinkSettings.LINE_END).equalsIgnoreCase("CRLF") ? "\r\n" : "\n",
                dialect.charset(),
                nullText,
                settings.getBoolean(CsvSinkSettings.KEEP_FORMULAS),
                zone);
    }

    /** Returns a dialect that the CSV source can read. */
    private CsvDialect dialect() {
        Charset named = CharacterSettings.charset(settings, CsvSinkSettings.CHARSET);
        // Java would write a byte order mark before each row.
        Charset charset = named.equals(StandardCharsets.UTF_16) ? StandardCharsets.UTF_16BE : named;
        char separator = (char) CharacterSettings.character(settings, CsvSinkSettings.SEPARATOR);
        int quote = CharacterSettings.character(settings, CsvSinkSettings.QUOTE);
        if (quote == CsvDialect.NONE) {
            throw new SettingException(CsvSinkSettings.QUOTE, "there must be one");
        }
        return SettingValues.read(
                CsvSinkSettings.SEPARATOR,
                () -> new CsvDialect(separator, quote, CsvDialect.NONE, charset, CsvDialect.NullIndicator.NEITHER));
    }

    SinkConfig files() {
        return files;
    }

    RowFormat rowFormat() {
        return format;
    }

    boolean hasHeader() {
        return settings.getBoolean(CsvSinkSettings.HEADER);
    }

    boolean writesByteOrderMark() {
        return settings.getBoolean(CsvSinkSettings.BYTE_ORDER_MARK);
    }
}
