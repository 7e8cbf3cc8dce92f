package dev.millrace.broker.wire;

import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.ByteUtils;

/**
 * The encoding of a type of Kafka's message schemas.
 *
 * @param width the size of a number or id, or of the length before other values; {@link #VARINT} if it varies
 */
record WireType(Kind kind, int width) {

    enum Kind {
        NUMBER,
        ID,
        TEXT,
        BYTES,
        RECORDS,
        STRUCT,
        LIST,
        TAGS
    }

    private static final int VARINT = 0;
    private static final WireType STRUCT = new WireType(Kind.STRUCT, VARINT);
    private static final WireType LIST = new WireType(Kind.LIST, VARINT);
    private static final WireType TAGS = new WireType(Kind.TAGS, VARINT);
    private static final IdentityHashMap<Type, WireType> SCALARS = new IdentityHashMap<>();

    static {
        define(Kind.NUMBER, Byte.BYTES, Type.BOOLEAN, Type.INT8);
        define(Kind.NUMBER, Short.BYTES, Type.INT16, Type.UINT16);
        define(Kind.NUMBER, Integer.BYTES, Type.INT32, Type.UNSIGNED_INT32);
        define(Kind.NUMBER, Long.BYTES, Type.INT64, Type.FLOAT64);
        define(Kind.ID, 2 * Long.BYTES, Type.UUID);
        define(Kind.TEXT, Short.BYTES, Type.STRING, Type.NULLABLE_STRING);
        define(Kind.TEXT, VARINT, Type.COMPACT_STRING, Type.COMPACT_NULLABLE_STRING);
        define(Kind.BYTES, Integer.BYTES, Type.BYTES, Type.NULLABLE_BYTES);
        define(Kind.BYTES, VARINT, Type.COMPACT_BYTES, Type.COMPACT_NULLABLE_BYTES);
        define(Kind.RECORDS, Integer.BYTES, Type.RECORDS, Type.NULLABLE_RECORDS);
        define(Kind.RECORDS, VARINT, Type.COMPACT_RECORDS, Type.COMPACT_NULLABLE_RECORDS);
    }

    private static void define(Kind kind, int width, Type... types) {
        for (Type type : types) {
            SCALARS.put(type, new WireType(kind, width));
        }
    }

    static WireType of(Type type) {
        if (type instanceof Schema) {
            return STRUCT;
        }
        if (type instanceof TaggedFields) {
            return TAGS;
        }
        WireType scalar = SCALARS.get(type);
        if (scalar == null && !type.isArray()) {
            throw new IllegalStateException("The encoding of " + type + " is not known");
        }
        return scalar == null ? LIST : scalar;
    }

    /** Reads the length before a scalar value, if it has one. Returns the value's size, which is 0 for null. */
    int readSize(ByteBuffer in) {
        if (kind == Kind.NUMBER || kind == Kind.ID) {
            return width;
        }
        int length = switch (width) {
            case VARINT -> ByteUtils.readUnsignedVarint(in) - 1;
            case Short.BYTES -> in.getShort();
            default -> in.getInt();
        };
        return Math.max(0, length);
    }
}
