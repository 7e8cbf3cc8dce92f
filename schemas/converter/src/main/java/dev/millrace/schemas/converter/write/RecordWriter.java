package dev.millrace.schemas.converter.write;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.schemas.converter.read.RecordReader;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.MappingOptions;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Compiles the writer of whole keys or values. */
public final class RecordWriter {

    private RecordWriter() {}

    /** Returns the writer for values of a Connect schema, or for values without one, as the payload of an Avro schema. */
    public static AvroEncoder of(@Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options)
            throws ValueException {
        return of(schema, avro, options, false);
    }

    /** Returns a writer that leaves out the fields which the Avro schema lacks, instead of refusing their values. */
    public static AvroEncoder projecting(@Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options)
            throws ValueException {
        return of(schema, avro, options, true);
    }

    private static AvroEncoder of(
            @Nullable Schema schema, org.apache.avro.Schema avro, MappingOptions options, boolean dropsFields)
            throws ValueException {
        Anything anything = Anything.of(avro);
        if (anything != null) {
            return anything::write;
        }
        if (schema == null) {
            Schema target =
                    Objects.requireNonNull(RecordReader.of(avro, options).schema());
            AvroEncoder typed = of(target, avro, options);
            return (value, out) -> typed.write(ConnectValues.toConnect(target, ConnectValues.toJava(null, value)), out);
        }
        return AvroEncoders.payload(avro, new Writers(options, dropsFields).of(schema, avro));
    }
}
