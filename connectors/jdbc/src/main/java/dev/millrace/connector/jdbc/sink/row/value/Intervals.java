package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.value.Times;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts values for interval columns. It refuses a value with a part that the column would drop, such as minutes in an INTERVAL HOUR column. */
final class Intervals {

    private static final Pattern DURATION =
            Pattern.compile("PT(-?\\d{1,15}H)?(-?\\d{1,9}M)?(-?\\d{1,9}(\\.\\d{1,9})?S)?");
    private static final Pattern FRACTION = Pattern.compile("(?i)(?<=:\\d\\d)\\.(\\d*[1-9])|\\.(\\d*[1-9])0* ?(?:S|$)");

    /**
     * One pattern for each of {@link ColumnType#INTERVAL_FIELDS}, from years to seconds. A pattern matches if an interval's text, in ISO 8601 or SQL form, has
     * a value other than 0 for that field.
     */
    private static final List<Pattern> FIELDS = Stream.of(
                    "[1-9]\\d* ?Y",
                    "[1-9]\\d* ?MON|^P[^T]*[1-9]\\d*M",
                    "[1-9]\\d* ?[DW]",
                    "[1-9]\\d* ?H|(?<![\\d:])0*[1-9]\\d*:",
                    "[1-9]\\d* ?MIN|^P.*T.*[1-9]\\d*M|(?<![\\d:])\\d+:0*[1-9]",
                    "[1-9][\\d.]* ?S|:\\d+:[0.]*[1-9]")
            .map(field -> Pattern.compile(field, Pattern.CASE_INSENSITIVE))
            .toList();

    private Intervals() {}

    /** Converts a value to a {@link Duration} if it has the form of one. Any other value is returned as text, which the database parses. */
    static Object fit(ColumnType column, Object value) throws ValueException {
        String text = ConnectValues.toText(value);
        if (text.length() > TimeValues.LENGTH_MAX) {
            throw new ValueException("is too long for an interval");
        }
        for (int field = column.size() + 1; field < FIELDS.size(); field++) {
            if (FIELDS.get(field).matcher(text).find()) {
                throw new ValueException(
                        "has " + ColumnType.INTERVAL_FIELDS.get(field).toLowerCase(Locale.ROOT)
                                + "s, which a column of type " + column.name() + " would drop");
            }
        }
        Matcher fraction = FRACTION.matcher(text);
        if (fraction.find()) {
            TimeValues.requireFraction(
                    column, fraction.group(fraction.group(1) == null ? 2 : 1).length());
        }
        return value instanceof Duration || DURATION.matcher(text).matches() ? Times.toDuration(value) : text;
    }
}
