package dev.millrace.streams.record.mapping;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.Numbers;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RecordClass;
import dev.millrace.streams.record.UnfitValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Chooses the {@link Shape} of a Java type. A schema is fixed before the values are known, so a type's shape must hold
 * all its values: a decimal carries its own scale, and a timestamp is text with up to nine digits after the second.
 */
public final class Shapes {

    /** Debezium's VariableScaleDecimal. */
    public static final Shape.Struct DECIMAL = new Shape.Struct(
            LogicalType.VARIABLE_SCALE_DECIMAL.schemaName(),
            List.of(
                    new Shape.Field(
                            LogicalType.SCALE,
                            "scale",
                            plain(ValueType.INT32, Integer.class),
                            value -> Numbers.toDecimal(value).scale()),
                    new Shape.Field(
                            LogicalType.DIGITS,
                            "digits",
                            plain(ValueType.BYTES, byte[].class),
                            value -> Numbers.toDecimal(value).unscaledValue().toByteArray())));

    private static final Map<Class<?>, Shape> SCALARS = Map.ofEntries(
            Map.entry(String.class, text(Conversion.NONE)),
            Map.entry(Boolean.class, plain(ValueType.BOOLEAN, Boolean.class)),
            Map.entry(Byte.class, plain(ValueType.INT8, Byte.class)),
            Map.entry(Short.class, plain(ValueType.INT16, Short.class)),
            Map.entry(Integer.class, plain(ValueType.INT32, Integer.class)),
            Map.entry(Long.class, plain(ValueType.INT64, Long.class)),
            // Equal keys need equal bytes, and NaN has many.
            Map.entry(
                    Float.class,
                    new Shape.Scalar(
                            ValueType.FLOAT32, null, value -> value.equals(Float.NaN) ? (Object) Float.NaN : value)),
            Map.entry(
                    Double.class,
                    new Shape.Scalar(
                            ValueType.FLOAT64, null, value -> value.equals(Double.NaN) ? (Object) Double.NaN : value)),
            Map.entry(byte[].class, plain(ValueType.BYTES, byte[].class)),
            Map.entry(BigDecimal.class, DECIMAL),
            Map.entry(BigInteger.class, DECIMAL),
            Map.entry(UUID.class, logical(LogicalType.UUID)),
            Map.entry(Instant.class, logical(LogicalType.ZONED_TIMESTAMP)),
            Map.entry(
                    OffsetDateTime.class,
                    formatted(LogicalType.ZONED_TIMESTAMP, DateTimeFormatter.ISO_OFFSET_DATE_TIME)),
            Map.entry(OffsetTime.class, logical(LogicalType.ZONED_TIME)),
            Map.entry(LocalDateTime.class, localTimestamp("Z")),
            Map.entry(LocalDate.class, logical(LogicalType.CONNECT_DATE)),
            Map.entry(LocalTime.class, logical(LogicalType.NANO_TIME)),
            Map.entry(Duration.class, logical(LogicalType.NANO_DURATION)));

    /** A reader without the schema understands only text. */
    private static final Map<Class<?>, Shape> READABLE = Map.of(
            LocalDateTime.class, localTimestamp(""),
            LocalDate.class, new Shape.Scalar(ValueType.STRING, LogicalType.ISO_DATE, Object::toString),
            LocalTime.class, formatted(LogicalType.ISO_TIME, DateTimeFormatter.ISO_LOCAL_TIME),
            Duration.class, logical(LogicalType.INTERVAL));

    private final boolean readable;
    private final Set<DeclaredType> enclosing = new HashSet<>();

    /** One shape for each type, so that its name in Avro does not depend on the other components that have it. */
    private final Map<DeclaredType, Shape.Struct> structs = new HashMap<>();

    private Shapes(boolean readable) {
        this.readable = readable;
    }

    /**
     * Returns the shape of a whole key or value.
     *
     * @param readable whether all times are ISO 8601 text, for JSON without an envelope
     */
    public static Shape of(DeclaredType type, boolean readable) {
        var shapes = new Shapes(readable);
        return type.raw() == Windowed.class ? shapes.windowed(type.argument(0)) : shapes.shape(type);
    }

    private Shape shape(DeclaredType declared) {
        DeclaredType type = declared.withoutOptional();
        Class<?> raw = type.boxed();
        Shape scalar = readable && READABLE.containsKey(raw) ? READABLE.get(raw) : SCALARS.get(raw);
        if (scalar != null) {
            return scalar;
        } else if (raw.isEnum()) {
            return text(value -> ((Enum<?>) value).name());
        } else if (JavaTypes.isScalar(type)) {
            return text(Object::toString);
        } else if (raw.isRecord()) {
            return struct(type);
        } else if (Collection.class.isAssignableFrom(raw)) {
            return new Shape.ListOf(shape(type.argument(0)));
        } else if (Map.class.isAssignableFrom(raw)) {
            return new Shape.MapOf(shape(type.argument(1)));
        } else if (raw == KeyValue.class) {
            return new Shape.Struct(
                    "KeyValue",
                    List.of(
                            new Shape.Field(
                                    "key",
                                    "KeyValue.key",
                                    shape(type.argument(0)),
                                    pair -> ((KeyValue<?, ?>) pair).key),
                            new Shape.Field(
                                    "value",
                                    "KeyValue.value",
                                    shape(type.argument(1)),
                                    pair -> ((KeyValue<?, ?>) pair).value)));
        }
        // A type argument that no value has shown yet stays null or empty, so this fails only for a value.
        return text(value -> {
            throw new ValueException("has the type " + type
                    + ", which has no schema: use a record, enum, collection or basic type, or give the topic a serde");
        });
    }

    private Shape.Struct struct(DeclaredType type) {
        Shape.Struct known = structs.get(type);
        if (known != null) {
            return known;
        } else if (!enclosing.add(type)) {
            throw new UnfitValueException(
                    type + " contains itself, which a schema can't describe: give the topic a serde");
        }
        var mapping = new RecordMapping(type);
        RecordClass record = RecordClass.of(type.raw());
        var fields = new ArrayList<Shape.Field>();
        for (int index = 0; index < mapping.size(); index++) {
            int component = index;
            fields.add(new Shape.Field(
                    mapping.fieldName(index),
                    record.nameOf(index),
                    shape(mapping.type(index)),
                    value -> record.get(value, component)));
        }
        enclosing.remove(type);
        var struct = new Shape.Struct(type.raw().getSimpleName(), fields);
        structs.put(type, struct);
        return struct;
    }

    /** Puts the key's fields beside the window's bounds, so that each becomes a column. */
    private Shape windowed(DeclaredType key) {
        var fields = new ArrayList<Shape.Field>();
        if (key.raw().isRecord()) {
            for (Shape.Field field : struct(key).fields()) {
                fields.add(new Shape.Field(
                        field.name(),
                        field.place(),
                        field.shape(),
                        value -> field.getter().get(((Windowed<?>) value).key())));
            }
        } else {
            fields.add(new Shape.Field("key", "Windowed.key", shape(key), value -> ((Windowed<?>) value).key()));
        }
        Shape bound = logical(readable ? LogicalType.ZONED_TIMESTAMP : LogicalType.CONNECT_TIMESTAMP);
        fields.add(new Shape.Field(
                "windowStart",
                "Window.start",
                bound,
                value -> ((Windowed<?>) value).window().startTime()));
        fields.add(new Shape.Field(
                "windowEnd",
                "Window.end",
                bound,
                value -> ((Windowed<?>) value).window().endTime()));
        if (fields.stream().map(Shape.Field::name).distinct().count() < fields.size()) {
            throw new UnfitValueException(key + " has a component with the name of a window's bound: rename it");
        }
        return new Shape.Struct("Windowed", fields);
    }

    /** The items of a generic type may differ from the first, whose class is the schema's. */
    private static Shape plain(ValueType carrier, Class<?> type) {
        return new Shape.Scalar(carrier, null, JavaTypes.to(DeclaredType.of(type)));
    }

    private static Shape text(Conversion encoder) {
        return new Shape.Scalar(ValueType.STRING, null, encoder);
    }

    private static Shape logical(LogicalType type) {
        return new Shape.Scalar(type.carrier(), type, value -> {
            try {
                return type.toCarrier(value);
            } catch (ValueException e) {
                throw e.withRemedy("write it as a String");
            }
        });
    }

    private static Shape formatted(LogicalType type, DateTimeFormatter form) {
        return new Shape.Scalar(type.carrier(), type, value -> form.format((TemporalAccessor) value));
    }

    /** Writes as {@link DateTimeFormatter#ISO_LOCAL_DATE_TIME} does, which takes several times as long. */
    private static Shape localTimestamp(String suffix) {
        return new Shape.Scalar(ValueType.STRING, LogicalType.ISO_TIMESTAMP, value -> {
            var time = (LocalDateTime) value;
            String text = time.toString();
            int end = text.length();
            int nanos = time.getNano();
            while (nanos != 0 && text.charAt(end - 1) == '0') {
                end--;
            }
            return text.substring(0, end).concat(time.getSecond() == 0 && nanos == 0 ? ":00" + suffix : suffix);
        });
    }
}
