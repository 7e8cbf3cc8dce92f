package dev.millrace.schemas.converter.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.schemas.converter.type.MappingOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** The default of a Connect schema in Avro's two forms. It is written as any value is, and its JSON is derived from that. */
final class DefaultValue {

    private final byte[] binary;
    private final Object json;
    private boolean isValidJson = true;

    /** Encodes the default of a schema that has one, as a type that is no union. */
    DefaultValue(org.apache.kafka.connect.data.Schema schema, Schema type, MappingOptions options)
            throws ValueException {
        BinaryOutput out = new BinaryOutput();
        new Writers(options, false).of(schema, type).write(schema.defaultValue(), out);
        binary = out.finish();
        json = decode(type, new BinaryInput(binary, 0));
    }

    byte[] binary() {
        return binary;
    }

    /** Returns the JSON in Java's classes; null if it needs NaN, an infinity, or another branch of a union than the first. */
    @Nullable
    Object json() {
        return isValidJson ? json : null;
    }

    private Object decode(Schema type, BinaryInput in) throws ValueException {
        return switch (type.getType()) {
            case NULL -> JsonProperties.NULL_VALUE;
            case BOOLEAN, INT, LONG, STRING, ENUM -> read(AvroScalar.plain(type).decoder(), in);
            case FLOAT -> finite(in.readFloat());
            case DOUBLE -> finite(in.readDouble());

            case BYTES -> new String(in.readBytes(), ISO_8859_1);
            case FIXED -> new String(in.readFixed(type.getFixedSize()), ISO_8859_1);

            case UNION -> {
                int index = in.readInt();
                isValidJson &= index == 0;
                yield decode(type.getTypes().get(index), in);
            }
            case RECORD -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                for (Schema.Field field : type.getFields()) {
                    fields.put(field.name(), decode(field.schema(), in));
                }
                yield fields;
            }
            case ARRAY -> read(AvroDecoders.list(item -> decode(type.getElementType(), item), ArrayList::new), in);
            case MAP ->
                read(
                        AvroDecoders.map(
                                AvroPrimitive.STRING, value -> decode(type.getValueType(), value), LinkedHashMap::new),
                        in);
        };
    }

    private static Object read(AvroDecoder decoder, BinaryInput in) throws ValueException {
        return Objects.requireNonNull(decoder.read(in));
    }

    private Number finite(Number number) {
        isValidJson &= Double.isFinite(number.doubleValue());
        return number;
    }
}
