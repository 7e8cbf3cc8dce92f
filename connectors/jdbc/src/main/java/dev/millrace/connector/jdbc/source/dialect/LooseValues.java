package dev.millrace.connector.jdbc.source.dialect;

import dev.millrace.connector.values.TimeText;
import dev.millrace.connector.values.ValueException;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.regex.Pattern;

/** Converts values of columns that also accept other values than their type's. Those are returned unchanged. */
final class LooseValues {

    private static final Pattern TIME_OF_DAY = Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,9})?)?");

    private LooseValues() {}

    static Object bool(long number) {
        return number == 0 || number == 1 ? (Object) (number == 1) : (Object) number;
    }

    /** Returns a date, or a timestamp with or without an offset. */
    static Object dated(String text) {
        try {
            Temporal time = TimeText.parse(text);
            return time != null && time.isSupported(ChronoField.YEAR) ? time : text;
        } catch (ValueException e) {
            return text;
        }
    }

    static Object time(String text) {
        return TIME_OF_DAY.matcher(text).matches() ? LocalTime.parse(text) : text;
    }
}
