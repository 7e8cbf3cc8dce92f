package dev.millrace.sql.expression;

import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeText;
import dev.millrace.rows.value.Times;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a value from its text, as PostgreSQL does. */
final class TextInput {

    private static final Pattern WHOLE = Pattern.compile("[-+]?\\d+");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern UUID = Pattern.compile("(\\p{XDigit}{4}-?){7}\\p{XDigit}{4}");

    private static final Pattern ELEMENT =
            Pattern.compile("(?s)\\G\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"\\s*|([^\"\\\\{},]++)),");

    private TextInput() {}

    static @Nullable Object valueOf(Literal literal) {
        String text = literal.text();
        if (text == null) {
            return null;
        }
        try {
            return read(text, literal.type());
        } catch (ValueException | ArithmeticException | DateTimeException e) {
            String reason = e instanceof ValueException wrong ? wrong.reason() : "is out of range";
            throw new SqlException(
                    "'%.80s' ".formatted(Printable.line(text)) + reason + ": write a value of type "
                            + Types.name(literal.type()),
                    0,
                    e);
        }
    }

    static Object read(String text, SqlType type) throws ValueException {
        String bare = text.trim();
        Object value = switch (type.kind()) {
            case STRING -> type.equals(Money.TYPE) ? Money.of(text) : text;
            case BOOLEAN -> Conversions.toBoolean(bare);
            case INT8, INT16, INT32, INT64 ->
                Numbers.toInt64(match(WHOLE, bare, "is no whole number").group());
            case DECIMAL ->
                Numbers.toDecimal(match(NUMBER, bare, "is no finite number").group());
            case FLOAT32, FLOAT64 -> floating(bare, type.kind());
            case JSON -> JsonText.checked(text);
            case UUID -> uuid(text);
            case BYTES -> bytes(text);
            case DATE, LOCAL_TIMESTAMP, TIMESTAMP -> timestamp(bare, type.kind());
            case TIME, TIME_WITH_ZONE -> time(bare, type.kind());
            case DURATION, INTERVAL -> IntervalText.read(bare);
            case ARRAY -> array(bare, Types.member(type, 0));
            case MAP, STRUCT -> throw new ValueException("is text, and has no fields");
        };
        return Casting.fit(value, type);
    }

    private static Matcher match(Pattern form, String text, String otherwise) throws ValueException {
        Matcher matcher = form.matcher(text);
        Operands.require(matcher.matches(), otherwise);
        return matcher;
    }

    private static double floating(String text, ValueType kind) throws ValueException {
        Double special = Numbers.notFinite(text);
        if (special != null) {
            return special;
        }
        String digits = match(NUMBER, text, "is no number").group(1);
        double number = kind == ValueType.FLOAT32 ? Float.parseFloat(text) : Double.parseDouble(text);
        Operands.requireRange(
                Double.isFinite(number) && (number != 0 || digits.chars().allMatch(c -> c <= '0')));
        return number;
    }

    private static String uuid(String text) throws ValueException {
        String bare = text.startsWith("{") && text.endsWith("}") ? text.substring(1, text.length() - 1) : text;
        String digits = match(UUID, bare, "is no UUID").group().replace("-", "");
        return new java.util.UUID(
                        HexFormat.fromHexDigitsToLong(digits, 0, 16), HexFormat.fromHexDigitsToLong(digits, 16, 32))
                .toString();
    }

    private static byte[] bytes(String text) throws ValueException {
        Operands.require(
                text.startsWith("\\x") || !text.contains("\\"), "has a backslash, and does not begin with \\x");
        return text.startsWith("\\x")
                ? TextFunctions.decode(text.substring(2), true)
                : text.getBytes(StandardCharsets.UTF_8);
    }

    private static Object time(String text, ValueType kind) throws ValueException {
        Temporal time = TimeText.parseIfValid(text);
        time = time == null ? DateText.time(text) : time;
        if (time == null || time instanceof LocalDate) {
            throw new ValueException("is no time of day as 10:15:30");
        }
        return Objects.requireNonNull(Casting.timeOfDay(time, kind));
    }

    private static LocalDateTime timestamp(String text, ValueType kind) throws ValueException {
        if (Times.isInfinite(text)) {
            return text.startsWith("-") ? LocalDateTime.MIN : LocalDateTime.MAX;
        }
        // TimeText takes the earlier of a region's two offsets when the clocks go back, and PostgreSQL the later one.
        Temporal time =
                text.contains("/") ? null : TimeText.parseIfValid(text.equalsIgnoreCase("epoch") ? "1970-01-01" : text);
        if (time == null || !time.isSupported(ChronoField.YEAR) || time.get(ChronoField.YEAR) < 1) {
            return DateText.timestamp(text, kind);
        }
        // A type without a zone ignores the offset.
        return time instanceof OffsetDateTime zoned && kind != ValueType.TIMESTAMP
                ? zoned.toLocalDateTime()
                : Times.toLocalTimestamp(time, ZoneOffset.UTC);
    }

    private static List<@Nullable Object> array(String text, SqlType type) throws ValueException {
        String problem = "is no array of one dimension as {a,b}";
        Operands.require(text.startsWith("{") && text.endsWith("}"), problem);
        String list = text.substring(1, text.length() - 1).trim();
        List<@Nullable Object> elements = new ArrayList<>();
        Matcher next = ELEMENT.matcher(list + ",");
        for (int at = 0; !list.isEmpty() && at <= list.length(); at = next.end()) {
            Operands.require(next.find(), problem);
            String quoted = next.group(1);
            String element = quoted == null ? next.group(2).trim() : quoted.replaceAll("(?s)\\\\(.)", "$1");
            elements.add(quoted == null && element.equalsIgnoreCase("null") ? null : read(element, type));
        }
        return elements;
    }
}
