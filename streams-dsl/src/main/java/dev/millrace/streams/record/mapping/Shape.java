package dev.millrace.streams.record.mapping;

import dev.millrace.streams.record.UnfitValueException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The schema with which a Java type is written, in Connect's terms, and the way to the parts of its values. */
public sealed interface Shape {

    /** The types that carry values. */
    enum Carrier {
        BOOLEAN,
        INT8,
        INT16,
        INT32,
        INT64,
        FLOAT,
        DOUBLE,
        STRING,
        BYTES;

        /** Returns the name in Connect's JSON. */
        public String typeName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A value without parts.
     *
     * @param logicalName the name of a logical type of Connect or Debezium
     * @param encoder returns the carrier's value
     */
    record Scalar(Carrier carrier, @Nullable String logicalName, UnaryOperator<Object> encoder) implements Shape {

        /** Returns whether the schema has the version 1, as those of Connect's own logical types have. */
        public boolean isVersioned() {
            return logicalName != null && logicalName.startsWith(LogicalTypes.CONNECT);
        }
    }

    record Struct(String name, List<Field> fields) implements Shape {}

    /** @param place the component, for messages */
    record Field(String name, String place, Shape shape, Getter getter) {}

    /** Returns a part of a value. */
    @FunctionalInterface
    interface Getter {

        @Nullable
        Object get(Object whole);
    }

    record ListOf(Shape items) implements Shape {}

    /** A map whose keys are written as text. */
    record MapOf(Shape values) implements Shape {

        public String keyText(@Nullable Object key) {
            if (key == null || key instanceof Record || key instanceof Collection || key instanceof Map) {
                throw new UnfitValueException(
                        "a key of a map must be text, a number, a time or an enum: use a list of records");
            }
            return key instanceof Enum<?> constant ? constant.name() : Conversions.toText(key);
        }
    }

    /** Returns the content of an {@link Optional}, or the value itself. */
    static @Nullable Object unwrap(@Nullable Object value) {
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }
}
