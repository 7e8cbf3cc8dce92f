package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import org.jspecify.annotations.Nullable;

/** Checks that a value has the class of its schema. */
public final class Casts {

    private Casts() {}

    @SuppressWarnings("unchecked") // Class.cast would check the class again.
    public static <T> T as(Class<T> type, @Nullable Object value) throws ValueException {
        if (value == null || !type.isInstance(value)) {
            throw mismatch(type, value);
        }
        return (T) value;
    }

    private static ValueException mismatch(Class<?> type, @Nullable Object value) {
        return new ValueException(
                        value == null
                                ? "is null, and its schema requires a value"
                                : "is a " + value.getClass().getName() + ", and its schema requires a "
                                        + type.getName())
                .withRemedy("correct the value or its schema");
    }
}
