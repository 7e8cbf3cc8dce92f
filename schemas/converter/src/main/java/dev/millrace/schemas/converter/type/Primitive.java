package dev.millrace.schemas.converter.type;

import static dev.millrace.schemas.converter.type.ValueWriter.as;

import dev.millrace.connector.values.Conversions;
import dev.millrace.connector.values.Numbers;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.binary.Output;
import java.nio.ByteBuffer;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Reads and writes Connect's primitives and times. They are one class, so that the calls for a row's fields have one target. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
enum Primitive implements ValueReader, ValueWriter {
    BOOLEAN,
    INT8,
    INT16,
    INT32,
    INT64,
    FLOAT32,
    FLOAT64,
    STRING,
    BYTES,
    DATE,
    TIME,
    TIMESTAMP;

    private static final long MS_PER_DAY = 86_400_000;

    @Override
    public Object read(Input in, Schema schema) throws ValueException {
        return switch (this) {
            case BOOLEAN -> Boolean.valueOf(in.readBoolean());
            case INT8 -> Byte.valueOf(Numbers.toInt8(in.readInt()));
            case INT16 -> Short.valueOf(Numbers.toInt16(in.readInt()));
            case INT32 -> Integer.valueOf(in.readInt());
            case INT64 -> Long.valueOf(in.readLong());
            case FLOAT32 -> Float.valueOf(in.readFloat());
            case FLOAT64 -> Double.valueOf(in.readDouble());
            case STRING -> in.readString();
            case BYTES -> in.readFixed(in.readLength());
            case DATE -> new Date(in.readInt() * MS_PER_DAY);
            case TIME -> new Date(timeOfDay(in.readInt()));
            case TIMESTAMP -> new Date(in.readLong());
        };
    }

    @Override
    public void write(@Nullable Object value, Output out) throws ValueException {
        switch (this) {
            case BOOLEAN -> out.writeBoolean(as(Boolean.class, value));
            case INT8 -> out.writeLong(as(Byte.class, value));
            case INT16 -> out.writeLong(as(Short.class, value));
            case INT32 -> out.writeLong(as(Integer.class, value));
            case INT64 -> out.writeLong(as(Long.class, value));
            case FLOAT32 -> out.writeFloat(as(Float.class, value));
            case FLOAT64 -> out.writeDouble(as(Double.class, value));
            case STRING -> out.writeString(as(String.class, value));
            case BYTES -> out.writeBytes(bytes(value));
            case DATE -> out.writeLong(epochDay(as(Date.class, value).getTime()));
            case TIME -> out.writeLong(timeOfDay(as(Date.class, value).getTime()));
            case TIMESTAMP -> out.writeLong(as(Date.class, value).getTime());
        }
    }

    static byte[] bytes(@Nullable Object value) throws ValueException {
        return value instanceof ByteBuffer buffer ? Conversions.toBytes(buffer) : as(byte[].class, value);
    }

    private static long epochDay(long ms) throws ValueException {
        long day = ms / MS_PER_DAY;
        if (day * MS_PER_DAY != ms) {
            throw new ValueException("has a time of day, which a date can't hold");
        }
        if (day != (int) day) {
            throw new ValueException("is beyond the range of dates");
        }
        return day;
    }

    /** Connect's times include 24:00. */
    private static long timeOfDay(long ms) throws ValueException {
        if (ms < 0 || ms > MS_PER_DAY) {
            throw new ValueException("is no time of day from 00:00 to 24:00");
        }
        return ms;
    }
}
