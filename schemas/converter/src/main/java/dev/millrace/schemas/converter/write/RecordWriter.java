package dev.millrace.schemas.converter.write;

import static org.apache.avro.Schema.Type.BYTES;

import dev.millrace.connector.values.ConnectValues;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.binary.Output;
import dev.millrace.schemas.converter.read.RecordReader;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.ValueWriter;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Compiles the writer of whole keys or values. */
public final class RecordWriter {

    private RecordWriter() {}

    /** Returns the writer for values of a Connect schema, or for values without one, as the payload of an Avro schema. */
    public static ValueWriter of(@Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options)
            throws ValueException {
        return of(schema, avro, options, false);
    }

    /** Returns a writer that leaves out the fields which the Avro schema lacks, instead of refusing their values. */
    public static ValueWriter projecting(@Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options)
            throws ValueException {
        return of(schema, avro, options, true);
    }

    private static ValueWriter of(
            @Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options, boolean dropsFields)
            throws ValueException {
        Anything anything = Anything.of(avro);
        if (anything != null) {
            return anything::write;
        }
        if (schema == null) {
            Schema target =
                    Objects.requireNonNull(RecordReader.of(avro, options).schema());
            ValueWriter typed = of(target, avro, options);
            return (value, out) -> typed.write(ConnectValues.toConnect(target, ConnectValues.toJava(null, value)), out);
        }
        ValueWriter writer = new Writers(options, dropsFields).of(schema, avro);
        return avro.getType() == BYTES ? withoutLength(writer) : writer;
    }

    /** The wire format has no length before a payload of the type {@code bytes}. */
    private static ValueWriter withoutLength(ValueWriter writer) {
        return (value, out) -> {
            Output encoded = new Output();
            writer.write(value, encoded);
            Input in = new Input(encoded.finish(), 0);
            out.writeFixed(in.readFixed(in.readLength()));
        };
    }
}
