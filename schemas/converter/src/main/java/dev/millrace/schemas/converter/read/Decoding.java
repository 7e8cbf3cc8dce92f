package dev.millrace.schemas.converter.read;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.type.ValueReader;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The Connect schema of an Avro type, and the reader of its values. */
record Decoding(Schema schema, ValueReader reader) {

    @Nullable
    Object read(Input in) throws ValueException {
        return reader.read(in, schema);
    }

    Decoding with(Schema changed) {
        return new Decoding(changed, reader);
    }
}
