package dev.millrace.connector.csv.format;

import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.nio.charset.Charset;
import org.apache.kafka.common.config.AbstractConfig;

/** Reads the settings that name a character or a charset, for the source and the sink. */
public final class CharacterSettings {

    private CharacterSettings() {}

    /**
     * Returns the character of a setting, which has either that character or its numeric code.
     *
     * @return {@link CsvDialect#NONE} for none
     */
    public static int character(AbstractConfig settings, String setting) {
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

    /** Returns a charset that a dialect can have. */
    public static Charset charset(AbstractConfig settings, String setting) {
        String name = settings.getString(setting);
        Charset charset;
        try {
            charset = Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw SettingException.of(
                    setting, "no charset '{}'; well-known ones are UTF-8, ISO-8859-1 and windows-1252", name);
        }
        return SettingValues.read(setting, () -> CsvDialect.RFC_4180.withCharset(charset))
                .charset();
    }
}
