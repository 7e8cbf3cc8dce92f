package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts a column's values to canonical text, so that different forms of the same value, such as 1.0 and 1.00, get the same text. It ignores collations. */
public final class ColumnText {

    private static final JsonWriter JSON = new JsonWriter(ValueText.COMPACT);
    private static final int PLAIN_SCALE_MAX = 100;

    private ColumnText() {}

    /** Returns the canonical text of a value, which is the driver's object or the database's text for it. */
    public static String of(Dialect dialect, ColumnType type, Object value) {
        try {
            if (dialect.mixesTypes()) {
                return ofAnyType(type, value);
            }
            return switch (type.kind()) {
                case WHOLE_NUMBER, DECIMAL -> number(value);
                case FLOAT32 ->
                    floating(
                            dialect,
                            value instanceof Number number ? number.floatValue() : Float.parseFloat(value.toString()));
                case FLOAT64 ->
                    floating(
                            dialect,
                            value instanceof Number number
                                    ? number.doubleValue()
                                    : Double.parseDouble(value.toString()));
                case BOOLEAN -> flag(value.toString());
                case TEXT -> text(value);
                case PADDED_TEXT -> withoutPadding(text(value));
                case JSON -> document(text(value));
                default -> type.isTemporal() ? time(value) : SqlText.canonical(value);
            };
        } catch (ValueException | NumberFormatException e) {
            return text(value); // A value that can't be parsed, such as the date 0000-00-00, keeps its own text.
        }
    }

    /** Returns a value's canonical text for a database such as SQLite, where any column takes any type. 2.0 becomes "2", since it may be stored as 2. */
    private static String ofAnyType(ColumnType type, Object value) throws ValueException {
        if (value instanceof Double number && Math.rint(number) == number && Math.abs(number) < 0x1p63) {
            return Long.toString(number.longValue());
        }
        if (value instanceof Number) {
            return number(value);
        }
        return value instanceof String text && type.kind() == ColumnType.Kind.JSON
                ? document(text)
                : SqlText.canonical(value);
    }

    private static String number(Object value) {
        if (value instanceof Long || value instanceof Integer) {
            return value.toString();
        }
        Double special = Numbers.notFinite(value);
        if (special != null) {
            return special.toString();
        }
        return plain(
                value instanceof BigDecimal decimal
                        ? decimal
                        : new BigDecimal(
                                value instanceof Double number ? Numbers.shortestText(number) : value.toString()));
    }

    private static String plain(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return Math.abs(shortest.scale()) > PLAIN_SCALE_MAX ? shortest.toString() : shortest.toPlainString();
    }

    private static String floating(Dialect dialect, Number number) {
        return number.doubleValue() == 0 && !dialect.types().keepsNegativeZero() ? "0.0" : Numbers.shortestText(number);
    }

    private static String flag(String text) {
        return switch (text) {
            case "t", "TRUE", "1" -> "true";
            case "f", "FALSE", "0" -> "false";
            default -> text;
        };
    }

    private static String text(Object value) {
        return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
    }

    private static String withoutPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    private static String time(Object value) throws ValueException {
        return SqlText.canonical(
                value instanceof String text ? Objects.requireNonNullElse(TimeText.parse(text), value) : value);
    }

    private static String document(String text) throws ValueException {
        Object parsed = sorted(JsonReader.read(text));
        return parsed instanceof BigDecimal number ? plain(number) : parsed == null ? "null" : JSON.text(null, parsed);
    }

    private static @Nullable Object sorted(@Nullable Object json) {
        if (json instanceof Map<?, ?> members) {
            Map<String, @Nullable Object> byName = new TreeMap<>();
            members.forEach((name, member) -> byName.put(name.toString(), sorted(member)));
            return byName;
        }
        if (json instanceof List<?> items) {
            List<@Nullable Object> list = new ArrayList<>();
            items.forEach(item -> list.add(sorted(item)));
            return list;
        }
        return json instanceof Number number ? new BigDecimal(number(number)) : json;
    }
}
