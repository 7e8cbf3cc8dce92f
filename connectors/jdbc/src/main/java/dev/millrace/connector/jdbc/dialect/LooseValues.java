package dev.millrace.connector.jdbc.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Converts values of columns that also accept other values than their type's. Those are returned unchanged. */
public final class LooseValues {

    private static final Pattern TIME_OF_DAY = Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,9})?)?");

    private static final char REPLACEMENT = 0xFFFD;

    private LooseValues() {}

    public static Object bool(long number) {
        return number == 0 || number == 1 ? (Object) (number == 1) : (Object) number;
    }

    /** Returns a decimal; the text of NaN, an infinity, or a number with more digits than any target holds. */
    public static Object decimal(Object number) {
        try {
            return Numbers.toDecimal(number);
        } catch (ValueException e) {
            return number;
        }
    }

    /** Returns the text that a driver has decoded from a column, or the column's bytes if they are no UTF-8. */
    public static Object text(String decoded, ResultSet row, int column) throws SQLException {
        if (decoded.indexOf(REPLACEMENT) < 0) {
            return decoded;
        }
        byte[] bytes = row.getBytes(column);
        return Arrays.equals(bytes, decoded.getBytes(UTF_8)) ? decoded : bytes;
    }

    /** Returns a date, or a timestamp with or without an offset. */
    public static Object dated(String text) {
        Temporal time = TimeText.parseIfValid(text);
        return time != null && time.isSupported(ChronoField.YEAR) ? time : text;
    }

    public static Object time(String text) {
        return TIME_OF_DAY.matcher(text).matches() ? LocalTime.parse(text) : text;
    }
}
