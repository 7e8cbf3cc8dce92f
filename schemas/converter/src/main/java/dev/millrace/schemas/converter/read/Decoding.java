package dev.millrace.schemas.converter.read;

import dev.millrace.rows.avro.AvroDecoder;
import java.util.function.Function;
import org.apache.kafka.connect.data.Schema;

/**
 * The Connect schema of an Avro type, and the decoder of its values.
 *
 * @param decoders returns the decoder for the final schema, which a struct needs with its field's optionality and default
 */
record Decoding(Schema schema, Function<Schema, AvroDecoder> decoders) {

    static Decoding of(Schema schema, AvroDecoder decoder) {
        return new Decoding(schema, own -> decoder);
    }

    AvroDecoder decoder() {
        return decoders.apply(schema);
    }

    Decoding with(Schema changed) {
        return new Decoding(changed, decoders);
    }
}
