package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.support.SettingException;
import java.nio.charset.Charset;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;

/** Reads the format of rows from the settings. */
final class DialectSettings {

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
        try {
            return new CsvDialect(
                    (char) separator,
                    character(settings, CsvSourceSettings.QUOTE),
                    settings.getBoolean(ParserSettings.RFC_4180_PARSER)
                            ? CsvDialect.NONE
                            : character(settings, CsvSourceSettings.ESCAPE),
                    charset(settings.getString(CsvSourceSettings.CHARSET)),
                    CsvDialect.NullIndicator.valueOf(
                            settings.getString(CsvSourceSettings.NULL_INDICATOR).toUpperCase(Locale.ROOT)),
                    leniencies(settings));
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            throw new SettingException(
                    reason.startsWith("charset") ? CsvSourceSettings.CHARSET : CsvSourceSettings.SEPARATOR, reason);
        }
    }

    static boolean isSeparatorGiven(AbstractConfig settings) {
        return !settings.getString(CsvSourceSettings.SEPARATOR).equalsIgnoreCase(CsvSourceSettings.AUTO);
    }

    /**
     * Returns a character that is given as itself or by its code.
     *
     * @return {@link CsvDialect#NONE} for none
     */
    static int character(AbstractConfig settings, String setting) {
        String text = settings.getString(setting);
        if (text.isEmpty()) {
            return CsvDialect.NONE;
        }
        if (text.chars().allMatch(c -> c >= '0' && c <= '9') && text.length() <= 3) {
            int code = Integer.parseInt(text);
            return code == 0 ? CsvDialect.NONE : code;
        }
        if (text.length() == 1) {
            return text.charAt(0);
        }
        if (text.equals("\\t")) {
            return '\t';
        }
        throw new SettingException(
                setting, "'" + text + "' is neither one character nor the decimal code of one (9 is a tab)");
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    CsvSourceSettings.CHARSET,
                    "no charset '" + name + "'; well-known ones are UTF-8, ISO-8859-1 and windows-1252");
        }
    }

    private static Set<CsvDialect.Leniency> leniencies(AbstractConfig settings) {
        Set<CsvDialect.Leniency> leniencies = EnumSet.noneOf(CsvDialect.Leniency.class);
        if (settings.getString(CsvSourceSettings.ENCODING_ERRORS).equals(CsvSourceSettings.REPLACE)) {
            leniencies.add(CsvDialect.Leniency.REPLACE_BAD_BYTES);
        }
        if (settings.getBoolean(CsvSourceSettings.IGNORE_BLANKS)) {
            leniencies.add(CsvDialect.Leniency.IGNORE_BLANKS);
        }
        if (settings.getBoolean(ParserSettings.STRICT_QUOTES)) {
            leniencies.add(CsvDialect.Leniency.DROP_UNQUOTED_TEXT);
        }
        if (settings.getBoolean(ParserSettings.IGNORE_QUOTATIONS)) {
            leniencies.add(CsvDialect.Leniency.SPLIT_QUOTED_TEXT);
        }
        if (settings.getBoolean(ParserSettings.KEEP_CARRIAGE_RETURN)) {
            leniencies.add(CsvDialect.Leniency.KEEP_CARRIAGE_RETURN);
        }
        if (settings.getBoolean(CsvSourceSettings.RESTORE_FORMULAS)) {
            leniencies.add(CsvDialect.Leniency.RESTORE_FORMULAS);
        }
        if (settings.getBoolean(CsvSourceSettings.SKIP_NULL_ROWS)) {
            leniencies.add(CsvDialect.Leniency.SKIP_NULL_ROWS);
        }
        return leniencies;
    }
}
