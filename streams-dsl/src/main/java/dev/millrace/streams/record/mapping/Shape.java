package dev.millrace.streams.record.mapping;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.RowField;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The schema with which a Java type is written, in Connect's terms, and the way to the parts of its values. */
public sealed interface Shape {

    /**
     * A value without parts.
     *
     * @param encoder returns the carrier's value
     * @param precision of Connect's decimal, as is the scale; 0 for any number of digits. For text, its {@link LogicalType#CHAR_LENGTH}
     * @param wantsNearestType whether the schema has {@link LogicalType#NEAREST_TYPE}
     */
    record Scalar(
            ValueType carrier,
            @Nullable LogicalType logical,
            Conversion encoder,
            int precision,
            int scale,
            boolean wantsNearestType)
            implements Shape {

        public Scalar(ValueType carrier, @Nullable LogicalType logical, Conversion encoder) {
            this(carrier, logical, encoder, 0, 0, false);
        }

        public Scalar withNearestType() {
            return new Scalar(carrier, logical, encoder, precision, scale, true);
        }

        /** Returns the parameters of its schema that ask for a type of column. */
        public Map<String, String> columnParameters() {
            if (carrier == ValueType.STRING && precision > 0) {
                return Map.of(LogicalType.CHAR_LENGTH, String.valueOf(precision));
            }
            return wantsNearestType ? Map.of(LogicalType.NEAREST_TYPE, "true") : Map.of();
        }
    }

    record Struct(String name, List<Field> fields) implements Shape {}

    /** @param place the component, for messages */
    record Field(String name, String place, Shape shape, RowField.Getter getter) {

        public <E> RowField<E> with(E encoder) {
            return new RowField<>(name, place, getter, encoder);
        }
    }

    record ListOf(Shape items) implements Shape {}

    /** A map whose keys are written as text. */
    record MapOf(Shape values) implements Shape {

        public String keyText(@Nullable Object key) throws ValueException {
            if (key == null || key instanceof Record || key instanceof Collection || key instanceof Map) {
                throw new ValueException(
                        "is a map with a key that is no text, number, time or enum: use a list of records");
            }
            return key instanceof Enum<?> constant ? constant.name() : JavaTypes.toText(key);
        }
    }

    /** Returns the content of an {@link Optional}, or the value itself. */
    static @Nullable Object unwrap(@Nullable Object value) {
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }
}
