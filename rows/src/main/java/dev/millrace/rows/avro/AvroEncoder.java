package dev.millrace.rows.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryOutput;
import org.jspecify.annotations.Nullable;

/** Writes values as one Avro type, exactly or not at all. */
@FunctionalInterface
public interface AvroEncoder {
    void write(@Nullable Object value, BinaryOutput out) throws ValueException;
}
