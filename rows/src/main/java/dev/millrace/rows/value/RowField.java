package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import org.jspecify.annotations.Nullable;

/**
 * A field of the rows that an adapter writes.
 *
 * @param name the name in the written record
 * @param place the name in errors
 * @param encoder writes the field's values in some format
 */
public record RowField<E>(String name, String place, Getter getter, E encoder) {

    /** Returns a field's value. */
    @FunctionalInterface
    public interface Getter {
        @Nullable
        Object get(Object row) throws ValueException;
    }
}
