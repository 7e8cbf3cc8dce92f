package dev.millrace.connector.csv.source.row;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.Date;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * A field's type: a Connect schema and a parser for its values.
 *
 * @param name as in the setting
 * @param builder creates a schema that is not optional
 * @param parse converts text, without white space around it except for strings
 */
// Connect's logical types are java.util.Date by contract.
@SuppressWarnings("JavaUtilDate")
public record FieldType(String name, Supplier<SchemaBuilder> builder, Parse parse) {

    /** The types that the setting accepts. */
    public static final String NAMES =
            "string, int8, int16, int32, int64, float32, float64, boolean, decimal(SCALE), date, time, timestamp";

    /** Unchanged text. */
    public static final FieldType STRING = new FieldType("string", SchemaBuilder::string, text -> text);

    /** More than any database supports. 1e999999999 written out would fill the memory. */
    private static final int DECIMAL_DIGITS_MAX = 1000;

    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?(nan|inf|infinity)", Pattern.CASE_INSENSITIVE);

    /** Digits and the characters that separate them in some countries, without single points. */
    private static final Pattern GROUPED =
            Pattern.compile("(?![-+]?[0-9]+[.][0-9]+$)[-+]?[0-9]+([.,' \u00A0\u202F\u2019][0-9]+)+");
    /** A currency, a per cent sign or a quote beside the digits. */
    private static final Pattern WITH_SIGN = Pattern.compile("[\\p{Sc}%'\"]+ ?[-+0-9.,]+|[-+0-9.,]+ ?[\\p{Sc}%'\"]+");

    /** Converts text to a value. */
    @FunctionalInterface
    public interface Parse {
        Object value(String text) throws MalformedRowException;
    }

    /**
     * Returns a type.
     *
     * @param time the format of times; null when the column has none. With one, {@code int64} is milliseconds since the
     *     epoch. Required for {@code timestamp} and {@code date}.
     * @param symbols the format of numbers
     * @throws IllegalArgumentException for an unknown name, or a type that can't represent a time
     */
    public static FieldType of(String name, @Nullable TimeFormat time, NumberSymbols symbols) {
        String type = normal(name);
        if (time != null) {
            return switch (type) {
                case "int64" -> new FieldType(type, SchemaBuilder::int64, time::epochMs);
                case "timestamp" -> new FieldType(type, Timestamp::builder, text -> new Date(time.epochMs(text)));
                case "date" ->
                    new FieldType(
                            type,
                            org.apache.kafka.connect.data.Date::builder,
                            text -> new Date(TimeUnit.DAYS.toMillis(time.epochDay(text))));
                default -> throw new IllegalArgumentException("a field with a format must be int64, timestamp or date");
            };
        }
        if (type.startsWith("decimal(") && type.endsWith(")")) {
            int scale = Integer.parseInt(
                    type.substring("decimal(".length(), type.length() - 1).strip());
            return new FieldType(
                    type, () -> Decimal.builder(scale), numeric(type, text -> decimal(symbols.plain(text), scale)));
        }
        return switch (type) {
            case "string" -> STRING;
            case "int8" ->
                new FieldType(type, SchemaBuilder::int8, numeric(type, text -> Byte.valueOf(symbols.wholePlain(text))));
            case "int16" ->
                new FieldType(
                        type, SchemaBuilder::int16, numeric(type, text -> Short.valueOf(symbols.wholePlain(text))));
            case "int32" ->
                new FieldType(
                        type, SchemaBuilder::int32, numeric(type, text -> Integer.valueOf(symbols.wholePlain(text))));
            case "int64" ->
                new FieldType(
                        type, SchemaBuilder::int64, numeric(type, text -> Long.valueOf(symbols.wholePlain(text))));
            case "float32" ->
                new FieldType(type, SchemaBuilder::float32, numeric(type, text -> {
                    float value = Float.parseFloat(symbols.plain(text));
                    return finite(value, value);
                }));
            case "float64" ->
                new FieldType(type, SchemaBuilder::float64, numeric(type, text -> {
                    double value = Double.parseDouble(symbols.plain(text));
                    return finite(value, value);
                }));
            case "boolean" -> new FieldType(type, SchemaBuilder::bool, FieldType::truth);
            case "time" -> new FieldType(type, Time::builder, FieldType::timeOfDay);
            default -> throw new IllegalArgumentException("not a type; known are " + NAMES);
        };
    }

    /** Returns whether the type requires a time. */
    public static boolean isTime(String name) {
        String type = normal(name);
        return type.equals("timestamp") || type.equals("date");
    }

    private static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).strip();
    }

    /** Returns the type with the name, version and default of another schema. */
    public FieldType withSchema(Schema given) {
        return new FieldType(
                name,
                () -> {
                    SchemaBuilder schema = SchemaBuilder.type(given.type());
                    if (given.name() != null) {
                        schema.name(given.name());
                    }
                    if (given.version() != null) {
                        schema.version(given.version());
                    }
                    if (given.doc() != null) {
                        schema.doc(given.doc());
                    }
                    if (given.parameters() != null) {
                        schema.parameters(given.parameters());
                    }
                    if (given.defaultValue() != null) {
                        schema.defaultValue(given.defaultValue());
                    }
                    return schema;
                },
                parse);
    }

    Schema schema(boolean optional) {
        return optional ? builder.get().optional().build() : builder.get().build();
    }

    /** Returns whether white space around a value is ignored. */
    boolean ignoresSurroundingSpace() {
        return !name.equals("string");
    }

    private static BigDecimal decimal(String text, int scale) {
        BigDecimal value = new BigDecimal(text);
        if (value.precision() - (long) value.scale() > DECIMAL_DIGITS_MAX) {
            throw new NumberFormatException();
        }
        return value.setScale(scale);
    }

    private static Object timeOfDay(String text) throws MalformedRowException {
        try {
            return new Date(TimeUnit.NANOSECONDS.toMillis(LocalTime.parse(text).toNanoOfDay()));
        } catch (DateTimeException e) {
            throw new MalformedRowException("is no time of the day as 10:15 or 10:15:30");
        }
    }

    private static Object truth(String text) throws MalformedRowException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            default -> throw new MalformedRowException("is no boolean");
        };
    }

    /** Refuses NaN and infinity. JSON does not have them, and a record that passes through it would contain 0 instead. */
    private static Object finite(double value, Object boxed) {
        if (Double.isInfinite(value)) {
            throw new NumberFormatException();
        }
        return boxed;
    }

    private static Parse numeric(String type, Parse parse) {
        return text -> {
            try {
                return parse.value(text);
            } catch (ArithmeticException | NumberFormatException e) {
                throw new MalformedRowException(problem(type, text));
            }
        };
    }

    private static String problem(String type, String text) {
        if (NOT_FINITE.matcher(text).matches()) {
            return "is no number that a record can hold; csv.null.value=" + text + " makes it null";
        }
        if (GROUPED.matcher(text).matches()) {
            return "is no " + type + "; csv.decimal.char and csv.thousands.char tell how numbers are written";
        }
        if (WITH_SIGN.matcher(text).matches()) {
            return "is no " + type + "; the field's strip setting removes characters around a number";
        }
        return "is no " + type;
    }
}
