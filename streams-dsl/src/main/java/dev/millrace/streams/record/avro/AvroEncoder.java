package dev.millrace.streams.record.avro;

import static java.util.Objects.requireNonNull;

import dev.millrace.schemas.client.WireFormat;
import dev.millrace.streams.record.BinaryOutput;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.LogicalTypes;
import dev.millrace.streams.record.mapping.Shape;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the values of one shape in Confluent's wire format, with the schema of {@link AvroSchemas}. */
record AvroEncoder(Shape shape, int schemaId) {

    private static final int TYPICAL_BYTES = 128;

    byte[] write(Object value) {
        var out = new BinaryOutput(TYPICAL_BYTES);
        out.writeFixed(0, WireFormat.PREFIX_BYTES);
        if (value instanceof byte[] bytes) {
            out.writeRaw(bytes);
        } else {
            write(shape, value, out);
        }
        byte[] record = out.toBytes();
        WireFormat.writePrefix(record, schemaId);
        return record;
    }

    private static void write(Shape shape, Object value, BinaryOutput out) {
        if (shape instanceof Shape.Scalar scalar) {
            writeScalar(scalar.carrier(), scalar.encoder().apply(value), out);
        } else if (shape instanceof Shape.Struct struct) {
            writeRecord(struct, value, out);
        } else if (shape instanceof Shape.ListOf list) {
            Collection<?> items = (Collection<?>) value;
            startBlock(items.size(), out);
            items.forEach(item -> writeOptional(list.items(), item, out));
            out.writeLong(0);
        } else if (shape instanceof Shape.MapOf map) {
            Map<?, ?> entries = (Map<?, ?>) value;
            startBlock(entries.size(), out);
            entries.forEach((key, item) -> {
                writeText(map.keyText(key), out);
                writeOptional(map.values(), item, out);
            });
            out.writeLong(0);
        }
    }

    private static void writeRecord(Shape.Struct struct, Object value, BinaryOutput out) {
        boolean required = struct.name().equals(LogicalTypes.VARIABLE_SCALE_DECIMAL);
        for (Shape.Field field : struct.fields()) {
            try {
                Object part = field.getter().get(value);
                if (required) {
                    write(field.shape(), requireNonNull(part), out);
                } else {
                    writeOptional(field.shape(), part, out);
                }
            } catch (UnfitValueException e) {
                throw e.at(field.place());
            }
        }
    }

    private static void writeOptional(Shape shape, @Nullable Object given, BinaryOutput out) {
        Object value = Shape.unwrap(given);
        out.writeLong(value == null ? 0 : 1);
        if (value != null) {
            write(shape, value, out);
        }
    }

    private static void writeScalar(Shape.Carrier carrier, Object value, BinaryOutput out) {
        switch (carrier) {
            case BOOLEAN -> out.writeByte((Boolean) value ? 1 : 0);
            case INT8, INT16, INT32, INT64 -> out.writeLong(((Number) value).longValue());
            case FLOAT -> out.writeFixed(Float.floatToIntBits((Float) value), Float.BYTES);
            case DOUBLE -> out.writeFixed(Double.doubleToLongBits((Double) value), Double.BYTES);
            case STRING -> writeText((String) value, out);
            case BYTES -> out.writeBytes((byte[]) value);
        }
    }

    private static void writeText(String text, BinaryOutput out) {
        if (!BinaryOutput.fitsUtf8(text)) {
            throw new UnfitValueException("the text has half of a surrogate pair, which Avro can't hold");
        }
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void startBlock(int count, BinaryOutput out) {
        if (count > 0) {
            out.writeLong(count);
        }
    }
}
