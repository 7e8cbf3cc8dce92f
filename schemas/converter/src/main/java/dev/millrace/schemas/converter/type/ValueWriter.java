package dev.millrace.schemas.converter.type;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Output;
import org.jspecify.annotations.Nullable;

/** Writes the values of one Connect schema as one Avro type, exactly or not at all. */
@FunctionalInterface
public interface ValueWriter {

    void write(@Nullable Object value, Output out) throws ValueException;

    /** Returns a value as the class that its schema requires. */
    @SuppressWarnings("unchecked") // Class.cast would check the class again.
    static <T> T as(Class<T> type, @Nullable Object value) throws ValueException {
        if (value == null || !type.isInstance(value)) {
            throw mismatch(type, value);
        }
        return (T) value;
    }

    private static ValueException mismatch(Class<?> type, @Nullable Object value) {
        return new ValueException(
                value == null
                        ? "is null, and its schema requires a value"
                        : "is a " + value.getClass().getName() + ", and its schema requires a " + type.getName());
    }
}
