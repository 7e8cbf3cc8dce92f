package dev.millrace.schemas.converter.read;

import static org.apache.avro.Schema.Type.BYTES;

import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.binary.Output;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.MappingOptions;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** Reads the keys or values of one Avro schema. All of them get the same Connect schema object. Immutable. */
public final class RecordReader {

    @FunctionalInterface
    private interface Payload {
        @Nullable
        Object read(Input in) throws ValueException;
    }

    private final @Nullable Schema schema;
    private final Payload payload;

    private RecordReader(@Nullable Schema schema, Payload payload) {
        this.schema = schema;
        this.payload = payload;
    }

    public static RecordReader of(org.apache.avro.Schema avro, MappingOptions options) throws ValueException {
        Anything anything = Anything.of(avro);
        if (anything != null) {
            return new RecordReader(null, anything::read);
        }
        Decoding decoding = new Readers(options).of(avro);
        return new RecordReader(
                decoding.schema(), avro.getType() == BYTES ? in -> decoding.read(withLength(in)) : decoding::read);
    }

    /** Returns the schema of the values; null if they have none. */
    public @Nullable Schema schema() {
        return schema;
    }

    /** Reads the bytes from an offset to their end. */
    public SchemaAndValue read(byte[] bytes, int offset) throws ValueException {
        Input in = new Input(bytes, offset);
        Object value = payload.read(in);
        in.requireEnd();
        return new SchemaAndValue(schema, value);
    }

    /** The wire format has no length before a payload of the type {@code bytes}. */
    private static Input withLength(Input in) throws ValueException {
        Output out = new Output();
        out.writeBytes(in.readFixed(in.remaining()));
        return new Input(out.finish(), 0);
    }
}
