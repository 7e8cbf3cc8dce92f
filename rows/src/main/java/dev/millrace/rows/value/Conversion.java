package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;

/** Converts a value exactly, or refuses it. */
@FunctionalInterface
public interface Conversion {
    Conversion NONE = value -> value;

    Object apply(Object value) throws ValueException;
}
