package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A field's type: a Connect schema and a parser for its values.
 *
 * @param name as in the setting
 * @param usual gives the same values as the parser, for the cells that it reads
 */
public record FieldType(String name, Schema schema, Parse parse, UsualCells usual) {

    /** Unchanged text. */
    public static final FieldType STRING =
            new FieldType("string", Schema.STRING_SCHEMA, (schema, text) -> text, UsualCells.NONE);

    /** Converts text to a value of a schema, or to an {@link Inexact} one. */
    @FunctionalInterface
    public interface Parse {
        Object value(Schema schema, String text) throws ValueException;
    }

    /**
     * Returns a type.
     *
     * @param time the format of times; null when the column has none. With one, {@code int64} is milliseconds since the
     *     epoch. Required where {@link #needsFormat} says so.
     * @param symbols the format of numbers
     * @throws IllegalArgumentException for an unknown name, or a type that can't represent a time
     */
    public static FieldType of(String name, @Nullable TimeFormat time, NumberSymbols symbols) {
        String type = normal(name);
        Schema schema = TypeNames.builder(type).build();
        return new FieldType(type, schema, parser(type, time, symbols), UsualCells.of(type, schema, time, symbols));
    }

    /** Returns whether values of a type, or its elements, have a date. */
    public static boolean needsFormat(String name) {
        return normal(name).matches("\\[*(date|(local_)?timestamp).*");
    }

    private static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).strip();
    }

    private static Parse parser(String name, @Nullable TimeFormat time, NumberSymbols symbols) {
        ValueType type = ConnectTypes.valueType(TypeNames.builder(name));
        if (name.matches("\\[+json]+")) { // Its documents are embedded, so a text among them is a document too.
            return FieldType::exact;
        }
        if (type == ValueType.ARRAY) {
            Parse elements = parser(name.substring(1, name.length() - 1), time, NumberSymbols.PLAIN);
            return (schema, text) -> list(elements, schema.valueSchema(), text);
        }
        if (time != null) {
            return timeParser(name, type, time);
        }
        return switch (type) {
            case STRING -> STRING.parse;
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL -> new NumberCells(name, type, symbols);
            case TIME ->
                name.equals("time")
                        ? TimeCells::timeInMilliseconds
                        : (schema, text) -> exact(schema, TimeCells.timeOfDay(text));
            case JSON ->
                (schema, text) -> {
                    JsonReader.read(text);
                    return text;
                };
            default -> FieldType::exact;
        };
    }

    private static Parse timeParser(String name, ValueType type, TimeFormat format) {
        if (type == ValueType.INT64 || name.equals("timestamp")) {
            return (schema, text) -> TimeCells.milliseconds(format, type == ValueType.INT64, text);
        }
        return switch (type) {
            case DATE -> (schema, text) -> TimeCells.date(format, schema, text);
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                (schema, text) -> TimeCells.timestamp(format, type == ValueType.LOCAL_TIMESTAMP, schema, text);
            default -> throw new IllegalArgumentException("a field with a format must be int64, a timestamp or date");
        };
    }

    /** Reads a JSON array. Each element is read like a cell. */
    private static List<@Nullable Object> list(Parse elements, Schema schema, String text) throws ValueException {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object element : Conversions.toList(text)) {
            Object value = element == null ? null : elements.value(schema, ValueText.COMPACT.of(null, element));
            if (value instanceof Inexact inexact) {
                throw new ValueException(inexact.loss());
            }
            values.add(value);
        }
        return values;
    }

    static Object exact(Schema schema, Object value) throws ValueException {
        return Objects.requireNonNull(ConnectValues.toConnect(schema, value));
    }

    /** Converts text to a value of a schema of this type, or to an {@link Inexact} one. */
    Object value(Schema schema, String text) throws MalformedRowException {
        try {
            return parse.value(schema, text);
        } catch (ValueException e) {
            throw new MalformedRowException(e.typedReason());
        }
    }

    /** Returns the type with the name, version and default of another schema. */
    public FieldType withSchema(Schema given) {
        Parse asGiven = (ofField, text) -> {
            Object value = parse.value(given.type() == Schema.Type.BYTES ? ofField : schema, text);
            return value instanceof Inexact inexact ? new Inexact(inexact.value(), inexact.loss(), null) : value;
        };
        return new FieldType(name, given, asGiven, usual);
    }

    Schema schema(boolean optional) {
        return ConnectTypes.copy(schema, optional, schema.parameters());
    }
}
