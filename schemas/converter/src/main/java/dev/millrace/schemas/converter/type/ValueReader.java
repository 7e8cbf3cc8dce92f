package dev.millrace.schemas.converter.type;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Reads the values of one Avro type. */
@FunctionalInterface
public interface ValueReader {

    /** Reads a value. A struct gets the given schema, which also says whether its field is optional or has a default. */
    @Nullable
    Object read(Input in, Schema schema) throws ValueException;
}
