package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks values for DuckDB, whose casts round and guess without an error, and writes the text that it casts exactly. */
final class DuckDbValues {
    private static final Pattern ISO_INTERVAL = Pattern.compile("P([-\\d.YMWD]*)T?([-\\d.HMS]*)");

    private DuckDbValues() {}

    /** Returns whether the values of a type pass the driver as text. */
    static boolean isText(ColumnType type) {
        return switch (type.kind()) {
            case BOOLEAN, FLOAT32, FLOAT64, BYTES -> false;
            case WHOLE_NUMBER -> type.size() > Long.SIZE;
            default -> true;
        };
    }

    /** Takes a value of its column's kind. */
    static Object of(ColumnType column, Object value) throws ValueException {
        if (value instanceof String text) {
            return ofText(column, Unicode.require(text));
        }
        if (value instanceof byte[] bytes && column.isText()) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        if (value instanceof BigDecimal && !isText(column)) {
            return Numbers.toInt64(value);
        }
        return column.kind() == ColumnType.Kind.ARRAY && value instanceof List<?> list
                ? NestedLiteral.ofList(list)
                : value;
    }

    private static Object ofText(ColumnType column, String text) throws ValueException {
        // DuckDB would take 10:00:00 PM for the morning, and 01/02/03 for a day of the year 1.
        if (column.isTemporal() && !text.matches("(?i)-?infinity|24:00:00([-+][\\d:]+)?")) {
            throw new ValueException("is no date or time in ISO 8601 that fits " + column.name());
        }
        return switch (column.kind()) {
            case INTERVAL -> interval(text);
            case ARRAY -> throw new ValueException("is text, and no list as in [1, 2]");
            case OTHER -> DuckDbTypes.isNested(column.name()) ? NestedLiteral.ofDocument(column, text) : text;
            default -> text;
        };
    }

    /** DuckDB reads neither ISO 8601 nor a plus sign. */
    private static String interval(String text) {
        Matcher iso = ISO_INTERVAL.matcher(text);
        if (!iso.matches()) {
            return text.replace("+", "");
        }
        String units = iso.group(1).replace("M", "months ") + iso.group(2).replace("M", "minutes ");
        return units.replaceAll("[YWDHS]", "$0 ").strip();
    }

    /** Returns the text of a value that {@link #of} has returned. */
    static String text(Object value) {
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof LocalDate || value instanceof LocalDateTime || value instanceof OffsetDateTime) {
            String text = SqlText.canonical(value);
            return text.endsWith(" BC") ? text.replaceFirst("(\\S+)(.*) BC", "$1 (BC)$2") : text;
        }
        if (value instanceof OffsetTime time) {
            return DateTimeFormatter.ISO_OFFSET_TIME.format(time).replace("Z", "+00");
        }
        if (value instanceof byte[] bytes) {
            return HexFormat.of().withPrefix("\\x").formatHex(bytes);
        }
        return value instanceof Duration ? interval(value.toString()) : value.toString();
    }
}
