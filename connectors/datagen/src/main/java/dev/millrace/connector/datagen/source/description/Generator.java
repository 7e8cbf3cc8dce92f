package dev.millrace.connector.datagen.source.description;

import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Produces the values of one field.
 *
 * @param schema its schema, not yet built, so that it can become optional
 * @param bytesMax an estimate of the largest value, which bounds records and batches
 */
record Generator(SchemaBuilder schema, long bytesMax, Values values) {

    static final int SCALAR_BYTES = 24;

    /** Computes the value for the current record. */
    interface Values {
        @Nullable
        Object next();
    }

    Generator(SchemaBuilder schema, Values values) {
        this(schema, SCALAR_BYTES, values);
    }

    @Nullable
    Object next() {
        return values.next();
    }
}
