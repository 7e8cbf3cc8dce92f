package dev.millrace.schemas.converter.read;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.MappingOptions;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** Reads the keys or values of one Avro schema. All of them get the same Connect schema object. Immutable. */
public final class RecordReader {

    private final @Nullable Schema schema;
    private final AvroDecoder payload;

    private RecordReader(@Nullable Schema schema, AvroDecoder payload) {
        this.schema = schema;
        this.payload = payload;
    }

    public static RecordReader of(org.apache.avro.Schema avro, MappingOptions options) throws ValueException {
        Anything anything = Anything.of(avro);
        if (anything != null) {
            return new RecordReader(null, AvroDecoders.payload(avro, anything::read));
        }
        Decoding decoding = new Readers(options).of(avro);
        return new RecordReader(decoding.schema(), AvroDecoders.payload(avro, decoding.decoder()));
    }

    /** Returns the schema of the values; null if they have none. */
    public @Nullable Schema schema() {
        return schema;
    }

    /** Reads the bytes from an offset to their end. */
    public SchemaAndValue read(byte[] bytes, int offset) throws ValueException {
        return new SchemaAndValue(schema, payload.read(new BinaryInput(bytes, offset)));
    }
}
