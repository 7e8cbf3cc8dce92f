package dev.millrace.streams.record.mapping;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RecordClass;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.Shape.Carrier;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Chooses the {@link Shape} of a Java type. A schema is fixed before the values are known, so a type's shape must hold
 * all its values: a decimal carries its own scale, and a timestamp is text with up to nine digits after the second.
 */
public final class Shapes {

    /** Debezium's VariableScaleDecimal. */
    public static final Shape.Struct DECIMAL = new Shape.Struct(
            LogicalTypes.VARIABLE_SCALE_DECIMAL,
            List.of(
                    new Shape.Field(
                            LogicalTypes.SCALE, "scale", plain(Carrier.INT32), value -> ExactNumbers.toDecimal(value)
                                    .scale()),
                    new Shape.Field(
                            LogicalTypes.UNSCALED, "digits", plain(Carrier.BYTES), value -> ExactNumbers.toDecimal(
                                            value)
                                    .unscaledValue()
                                    .toByteArray())));

    private static final Shape TIMESTAMP = text("ZonedTimestamp", Object::toString);

    private static final Map<Class<?>, Shape> SCALARS = Map.ofEntries(
            Map.entry(String.class, new Shape.Scalar(Carrier.STRING, null, String.class::cast)),
            Map.entry(Boolean.class, plain(Carrier.BOOLEAN)),
            Map.entry(Byte.class, plain(Carrier.INT8)),
            Map.entry(Short.class, plain(Carrier.INT16)),
            Map.entry(Integer.class, plain(Carrier.INT32)),
            Map.entry(Long.class, plain(Carrier.INT64)),
            Map.entry(Float.class, plain(Carrier.FLOAT)),
            Map.entry(Double.class, plain(Carrier.DOUBLE)),
            Map.entry(byte[].class, plain(Carrier.BYTES)),
            Map.entry(BigDecimal.class, DECIMAL),
            Map.entry(BigInteger.class, DECIMAL),
            Map.entry(UUID.class, new Shape.Scalar(Carrier.STRING, "io.debezium.data.Uuid", Object::toString)),
            Map.entry(Instant.class, TIMESTAMP),
            Map.entry(
                    OffsetDateTime.class,
                    text(
                            "ZonedTimestamp",
                            value -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format((OffsetDateTime) value))),
            Map.entry(
                    OffsetTime.class,
                    text("ZonedTime", value -> DateTimeFormatter.ISO_OFFSET_TIME.format((OffsetTime) value))),
            Map.entry(LocalDateTime.class, text("IsoTimestamp", value -> local(value) + "Z")),
            Map.entry(
                    LocalDate.class,
                    count(
                            Carrier.INT32,
                            LogicalTypes.CONNECT + "Date",
                            value -> Math.toIntExact(((LocalDate) value).toEpochDay()))),
            Map.entry(
                    LocalTime.class,
                    count(Carrier.INT64, LogicalTypes.DEBEZIUM_TIME + "NanoTime", value -> ((LocalTime) value)
                            .toNanoOfDay())),
            Map.entry(
                    Duration.class,
                    count(Carrier.INT64, LogicalTypes.DEBEZIUM_TIME + "NanoDuration", value -> ((Duration) value)
                            .toNanos())));

    /** A reader without the schema understands only text. */
    private static final Map<Class<?>, Shape> READABLE = Map.of(
            LocalDateTime.class, text("IsoTimestamp", Shapes::local),
            LocalDate.class, text("IsoDate", Object::toString),
            LocalTime.class, text("IsoTime", value -> DateTimeFormatter.ISO_LOCAL_TIME.format((LocalTime) value)),
            Duration.class, text("Interval", Object::toString));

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
            return new Shape.Scalar(Carrier.STRING, null, value -> ((Enum<?>) value).name());
        } else if (Conversions.isScalar(type)) {
            return new Shape.Scalar(Carrier.STRING, null, Object::toString);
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
                                    "key", "KeyValue.key", shape(type.argument(0)), pair -> ((KeyValue<?, ?>) pair)
                                            .key),
                            new Shape.Field(
                                    "value", "KeyValue.value", shape(type.argument(1)), pair -> ((KeyValue<?, ?>) pair)
                                            .value)));
        }
        // A type argument that no value has shown yet stays null or empty, so this fails only for a value.
        return new Shape.Scalar(Carrier.STRING, null, value -> {
            throw new UnfitValueException("the type " + type
                    + " has no schema: use a record, enum, collection or basic type, or give the topic a serde");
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
        RecordClass record = mapping.recordClass();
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
                fields.add(new Shape.Field(field.name(), field.place(), field.shape(), value -> field.getter()
                        .get(((Windowed<?>) value).key())));
            }
        } else {
            fields.add(new Shape.Field("key", "Windowed.key", shape(key), value -> ((Windowed<?>) value).key()));
        }
        Shape bound = readable
                ? TIMESTAMP
                : count(Carrier.INT64, LogicalTypes.CONNECT + "Timestamp", value -> ((Instant) value).toEpochMilli());
        fields.add(new Shape.Field("windowStart", "Window.start", bound, value -> ((Windowed<?>) value)
                .window()
                .startTime()));
        fields.add(new Shape.Field("windowEnd", "Window.end", bound, value -> ((Windowed<?>) value)
                .window()
                .endTime()));
        if (fields.stream().map(Shape.Field::name).distinct().count() < fields.size()) {
            throw new UnfitValueException(key + " has a component with the name of a window's bound: rename it");
        }
        return new Shape.Struct("Windowed", fields);
    }

    private static Shape plain(Carrier carrier) {
        return new Shape.Scalar(carrier, null, UnaryOperator.identity());
    }

    private static Shape text(String debeziumName, UnaryOperator<Object> encoder) {
        return new Shape.Scalar(Carrier.STRING, LogicalTypes.DEBEZIUM_TIME + debeziumName, encoder);
    }

    private static Shape count(Carrier carrier, String name, UnaryOperator<Object> encoder) {
        return new Shape.Scalar(carrier, name, value -> {
            try {
                return encoder.apply(value);
            } catch (ArithmeticException e) {
                throw new UnfitValueException("the value is beyond the range of " + name + ": write it as a String", e);
            }
        });
    }

    private static String local(Object value) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format((LocalDateTime) value);
    }
}
