package dev.millrace.rows.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import org.jspecify.annotations.Nullable;

/** Reads the values of one Avro type. */
@FunctionalInterface
public interface AvroDecoder {
    @Nullable
    Object read(BinaryInput in) throws ValueException;
}
