package dev.millrace.connector.csv.source.config;

import static dev.millrace.connector.csv.format.CharacterSettings.character;

import dev.millrace.connector.csv.format.CharacterSettings;
import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.nio.charset.Charset;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;

/** Reads the format of rows from the settings. */
final class DialectSettings {

    private static final Map<String, CsvDialect.Leniency> FLAGS = Map.of(
            CsvSourceSettings.IGNORE_BLANKS, CsvDialect.Leniency.IGNORE_BLANKS,
            ParserSettings.STRICT_QUOTES, CsvDialect.Leniency.DROP_UNQUOTED_TEXT,
            ParserSettings.IGNORE_QUOTATIONS, CsvDialect.Leniency.SPLIT_QUOTED_TEXT,
            ParserSettings.KEEP_CARRIAGE_RETURN, CsvDialect.Leniency.KEEP_CARRIAGE_RETURN,
            CsvSourceSettings.RESTORE_FORMULAS, CsvDialect.Leniency.RESTORE_FORMULAS,
            CsvSourceSettings.SKIP_NULL_ROWS, CsvDialect.Leniency.SKIP_NULL_ROWS,
            CsvSourceSettings.FILL_SHORT_ROWS, CsvDialect.Leniency.FILL_SHORT_ROWS);

    private DialectSettings() {}

    /**
     * Returns the format. Its separator is a comma where the settings leave it open.
     *
     * @throws SettingException for a setting that can't be used
     */
    static CsvDialect dialect(AbstractConfig settings) {
        int separator = isSeparatorGiven(settings) ? character(settings, CsvSourceSettings.SEPARATOR) : ',';
        if (separator == CsvDialect.NONE) {
            throw new SettingException(CsvSourceSettings.SEPARATOR, "there must be one");
        }
        int quote = character(settings, CsvSourceSettings.QUOTE);
        int escape = settings.getBoolean(ParserSettings.RFC_4180_PARSER)
                ? CsvDialect.NONE
                : character(settings, CsvSourceSettings.ESCAPE);
        Charset charset = CharacterSettings.charset(settings, CsvSourceSettings.CHARSET);
        var nulls = CsvDialect.NullIndicator.valueOf(
                settings.getString(CsvSourceSettings.NULL_INDICATOR).toUpperCase(Locale.ROOT));
        return SettingValues.read(
                CsvSourceSettings.SEPARATOR,
                () -> new CsvDialect((char) separator, quote, escape, charset, nulls, leniencies(settings)));
    }

    static boolean isSeparatorGiven(AbstractConfig settings) {
        return !settings.getString(CsvSourceSettings.SEPARATOR).equalsIgnoreCase(CsvSourceSettings.AUTO);
    }

    private static Set<CsvDialect.Leniency> leniencies(AbstractConfig settings) {
        Set<CsvDialect.Leniency> leniencies = EnumSet.noneOf(CsvDialect.Leniency.class);
        if (settings.getString(CsvSourceSettings.ENCODING_ERRORS).equals(CsvSourceSettings.REPLACE)) {
            leniencies.add(CsvDialect.Leniency.REPLACE_BAD_BYTES);
        }
        FLAGS.keySet().stream().filter(settings::getBoolean).map(FLAGS::get).forEach(leniencies::add);
        return leniencies;
    }
}
