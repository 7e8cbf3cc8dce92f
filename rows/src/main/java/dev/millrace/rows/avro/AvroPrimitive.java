package dev.millrace.rows.avro;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Dates;
import dev.millrace.rows.value.Numbers;
import java.nio.ByteBuffer;
import java.util.Date;
import org.jspecify.annotations.Nullable;

/** Reads and writes the primitive types. They are one class, so that the calls for a row's fields have one target. */
@SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
public enum AvroPrimitive implements AvroDecoder, AvroEncoder {
    NULL,
    BOOLEAN,
    INT8,
    INT16,
    INT32,
    INT64,
    FLOAT32,
    FLOAT64,
    STRING,
    BYTES,
    /** This and the next two have values of {@code java.util.Date}. */
    DATE,
    TIME,
    TIMESTAMP;

    /** Returns the primitive of a type that can be a carrier. */
    public static AvroPrimitive of(ValueType carrier) {
        return valueOf(carrier.name());
    }

    @Override
    public @Nullable Object read(BinaryInput in) throws ValueException {
        return switch (this) {
            case NULL -> null;
            case BOOLEAN -> Boolean.valueOf(in.readBoolean());
            case INT8 -> Byte.valueOf(Numbers.toInt8(in.readInt()));
            case INT16 -> Short.valueOf(Numbers.toInt16(in.readInt()));
            case INT32 -> Integer.valueOf(in.readInt());
            case INT64 -> Long.valueOf(in.readLong());
            case FLOAT32 -> Float.valueOf(in.readFloat());
            case FLOAT64 -> Double.valueOf(in.readDouble());
            case STRING -> in.readString();
            case BYTES -> in.readBytes();
            case DATE -> Dates.ofEpochDay(in.readInt());
            case TIME -> Dates.ofTimeMs(in.readInt());
            case TIMESTAMP -> new Date(in.readLong());
        };
    }

    @Override
    public void write(@Nullable Object value, BinaryOutput out) throws ValueException {
        switch (this) {
            case NULL -> requireNull(value);
            case BOOLEAN -> out.writeBoolean(as(Boolean.class, value));
            case INT8 -> out.writeLong(as(Byte.class, value));
            case INT16 -> out.writeLong(as(Short.class, value));
            case INT32 -> out.writeLong(as(Integer.class, value));
            case INT64 -> out.writeLong(as(Long.class, value));
            case FLOAT32 -> out.writeFloat(as(Float.class, value));
            case FLOAT64 -> out.writeDouble(as(Double.class, value));
            case STRING -> out.writeString(as(String.class, value));
            case BYTES -> out.writeBytes(bytes(value));
            case DATE -> out.writeLong(Dates.toEpochDay(as(Date.class, value)));
            case TIME -> out.writeLong(Dates.toTimeMs(as(Date.class, value)));
            case TIMESTAMP -> out.writeLong(as(Date.class, value).getTime());
        }
    }

    static byte[] bytes(@Nullable Object value) throws ValueException {
        return value instanceof ByteBuffer buffer ? Conversions.toBytes(buffer) : as(byte[].class, value);
    }

    private static void requireNull(@Nullable Object value) throws ValueException {
        if (value != null) {
            throw new ValueException("has a value, and its Avro schema allows only null");
        }
    }
}
