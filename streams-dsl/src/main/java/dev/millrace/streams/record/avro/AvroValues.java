package dev.millrace.streams.record.avro;

import dev.millrace.streams.record.BinaryInput;
import java.util.List;
import org.apache.avro.Schema;

/** Reads and skips Avro's binary encoding of each type. */
final class AvroValues {

    private AvroValues() {}

    static Object readScalar(Schema schema, BinaryInput in) {
        return switch (schema.getType()) {
            case BOOLEAN -> in.readByte() != 0;
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> Float.intBitsToFloat((int) in.readFixed(Float.BYTES));
            case DOUBLE -> Double.longBitsToDouble(in.readFixed(Double.BYTES));
            case STRING -> in.readString();
            case BYTES -> in.readBytes();
            case FIXED -> in.readRaw(schema.getFixedSize());
            case ENUM -> choose(schema.getEnumSymbols(), in);
            default -> throw new IllegalArgumentException(schema.getType() + " has parts.");
        };
    }

    static void skip(Schema schema, BinaryInput in) {
        in.enter();
        switch (schema.getType()) {
            case NULL -> {}
            case STRING, BYTES -> in.skip(in.readLength());
            case UNION -> skip(choose(schema.getTypes(), in), in);
            case RECORD -> schema.getFields().forEach(field -> skip(field.schema(), in));
            case ARRAY -> forEachItem(in, () -> skip(schema.getElementType(), in));
            case MAP ->
                forEachItem(in, () -> {
                    in.skip(in.readLength());
                    skip(schema.getValueType(), in);
                });
            default -> readScalar(schema, in);
        }
        in.leave();
    }

    /** Reads the index of a union's branch or an enum's symbol. */
    static <T> T choose(List<T> choices, BinaryInput in) {
        int index = in.readInt();
        if (index < 0 || index >= choices.size()) {
            throw BinaryInput.damaged();
        }
        return choices.get(index);
    }

    /** Runs an action for each item in the blocks of an array or map. */
    static void forEachItem(BinaryInput in, Runnable readItem) {
        for (long count = in.readLong(); count != 0; count = in.readLong()) {
            if (count < 0) {
                in.readLong(); // The size of the block.
            }
            for (int left = in.requireLength(Math.abs(count)); left > 0; left--) {
                readItem.run();
            }
        }
    }
}
