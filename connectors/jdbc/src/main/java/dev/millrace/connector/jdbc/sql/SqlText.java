package dev.millrace.connector.jdbc.sql;

import dev.millrace.connector.values.ValueException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** Writes and checks text for databases. */
public final class SqlText {

    private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .toFormatter(Locale.ROOT);

    private SqlText() {}

    /** Writes a timestamp as standard SQL does. */
    public static String of(LocalDateTime time) {
        return TIMESTAMP.format(time);
    }

    /** Refuses text that UTF-8 can't encode: drivers would send a question mark. */
    static String requireUnicode(String text) throws ValueException {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (Character.isBmpCodePoint(text.codePointAt(i))) {
                    throw new ValueException("has half of a surrogate pair, which is no Unicode character");
                }
                i++;
            }
        }
        return text;
    }
}
