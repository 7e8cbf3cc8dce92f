package dev.millrace.broker.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that messages take while they are decoded and answered, by walking their bytes along their
 * schemas. Creates no object for an entry, and stops at the limit. It must read exactly as Kafka's generated readers
 * do. One thread.
 */
public final class DecodingCost {

    /** For an element of a list or a tagged field: its object, its part of the response, and an error message. */
    public static final int ENTRY_BYTES = 384;

    /** A text exists as a string, and twice while the response is encoded. */
    private static final int TEXT_COPIES = 3;

    private final long heapBytesMax;
    private final KeyUse keyUse;
    private long heapBytes;
    private long probes;
    private int recordBytes;

    public DecodingCost(long heapBytesMax, KeyUse keyUse) {
        this.heapBytesMax = heapBytesMax;
        this.keyUse = keyUse;
    }

    /**
     * Adds the message at the buffer's position, and moves behind it.
     *
     * @return false if the bytes are no such message; the part before the fault is counted
     * @throws InvalidRequestException if the cost exceeds the limit
     */
    public boolean add(Schema schema, ByteBuffer bytes) {
        try {
            struct(schema, bytes, 0, null);
            return true;
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return false;
        }
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** Returns the size of the record batches, which are not decoded. */
    public int recordBytes() {
        return recordBytes;
    }

    /**
     * @param outerTextBytes the size of the texts in the enclosing entries. A response or a stored record may repeat
     *     them for each inner entry, as an error message repeats a topic's name for each partition.
     */
    private void struct(Schema schema, ByteBuffer in, int outerTextBytes, @Nullable KeyCollisions keys) {
        if (schema.isNullable() && in.get() < 0) {
            return;
        }
        int textBytes = outerTextBytes;
        for (BoundField field : schema.fields()) {
            textBytes += value(field.def.type, in, textBytes, keys);
        }
    }

    /**
     * Returns the value's size if it is a text, and otherwise 0.
     *
     * @param keys takes the value if it may be the key of an entry
     */
    private int value(Type type, ByteBuffer in, int outerTextBytes, @Nullable KeyCollisions keys) {
        WireType wire = WireType.of(type);
        switch (wire.kind()) {
            case STRUCT -> struct((Schema) type, in, outerTextBytes, keys);
            case LIST -> list(type, in, outerTextBytes);
            case TAGS -> tags((TaggedFields) type, in, outerTextBytes);
            default -> {
                return scalar(wire, in, keys);
            }
        }
        return 0;
    }

    private int scalar(WireType wire, ByteBuffer in, @Nullable KeyCollisions keys) {
        int size = wire.readSize(in);
        skip(in, size);
        if (keys != null) {
            keys.onField(wire.kind(), in, in.position() - size, size);
        }
        if (wire.kind() == WireType.Kind.RECORDS) {
            recordBytes += size;
        } else if (wire.kind() == WireType.Kind.TEXT) {
            charge((long) TEXT_COPIES * size);
            return size;
        }
        return 0;
    }

    private void list(Type type, ByteBuffer in, int outerTextBytes) {
        int count = type instanceof CompactArrayOf ? ByteUtils.readUnsignedVarint(in) - 1 : in.getInt();
        chargeEntries(count, in, outerTextBytes);
        Type element = type.arrayElementType().orElseThrow();
        KeyCollisions keys =
                keyUse != KeyUse.NONE && count > KeyCollisions.HARMLESS_MAX ? new KeyCollisions(count, keyUse) : null;
        for (int i = 0; i < count; i++) {
            value(element, in, outerTextBytes, keys);
            if (keys != null) {
                keys.onEntryEnd();
            }
        }
        if (keys != null) {
            probes += keys.probes();
            if (probes > KeyCollisions.PROBES_MAX) {
                throw new InvalidRequestException(
                        "its lists have too many keys that are equal or collide: name each once, and send smaller requests");
            }
        }
    }

    private void tags(TaggedFields known, ByteBuffer in, int outerTextBytes) {
        int count = ByteUtils.readUnsignedVarint(in);
        chargeEntries(count, in, 0);
        for (int i = 0; i < count; i++) {
            Field field = known.fields().get(ByteUtils.readUnsignedVarint(in));
            int size = ByteUtils.readUnsignedVarint(in);
            if (field == null) {
                skip(in, size);
                charge(size);
            } else {
                // Kafka's readers ignore the stated size of a field that they know.
                value(field.type, in, outerTextBytes, null);
            }
        }
    }

    private void chargeEntries(int count, ByteBuffer in, int outerTextBytes) {
        if (count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        charge(Math.max(0, count) * (ENTRY_BYTES + (long) TEXT_COPIES * outerTextBytes));
    }

    private void charge(long bytes) {
        heapBytes += bytes;
        if (heapBytes > heapBytesMax) {
            throw new InvalidRequestException("its lists are too long for the memory of " + heapBytesMax
                    + " bytes: send smaller requests, or raise the heap");
        }
    }

    private static void skip(ByteBuffer in, int size) {
        if (size < 0 || size > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + size);
    }
}
