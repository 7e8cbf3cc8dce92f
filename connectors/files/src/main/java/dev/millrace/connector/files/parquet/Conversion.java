package dev.millrace.connector.files.parquet;

import dev.millrace.rows.ValueException;

/** Converts a value that is not null. Parquet's side is a boolean, a number, or bytes: an array to write, a {@code Binary} when read. */
@FunctionalInterface
public interface Conversion {

    Object of(Object value) throws ValueException;
}
