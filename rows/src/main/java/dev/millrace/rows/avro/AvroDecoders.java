package dev.millrace.rows.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.value.MapEntries;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Creates the decoders of the types with parts. They read into the rows, lists and maps of an adapter. */
public final class AvroDecoders {

    /** Builds the rows of one record type. */
    public interface RowBuilder<R> {
        R begin();

        /** @param field the position in the writer's record */
        void set(R row, int field, @Nullable Object value);

        Object end(R row);
    }

    private AvroDecoders() {}

    /** @param names the fields' names in errors */
    public static <R> AvroDecoder row(List<String> names, List<AvroDecoder> fields, RowBuilder<R> builder) {
        AvroDecoder[] decoders = fields.toArray(AvroDecoder[]::new);
        return in -> {
            R row = builder.begin();
            for (int i = 0; i < decoders.length; i++) {
                try {
                    builder.set(row, i, decoders[i].read(in));
                } catch (ValueException e) {
                    throw e.in(names.get(i));
                }
            }
            return builder.end(row);
        };
    }

    public static AvroDecoder list(AvroDecoder item, Supplier<Collection<@Nullable Object>> lists) {
        return in -> {
            Collection<@Nullable Object> list = lists.get();
            for (int left = in.readBlockCount(); left > 0; left = next(left, in)) {
                list.add(item.read(in));
            }
            return list;
        };
    }

    /** Reads a map, or an array of records with a key and a value, which has the same bytes. */
    public static AvroDecoder map(
            AvroDecoder key, AvroDecoder value, Supplier<Map<@Nullable Object, @Nullable Object>> maps) {
        return in -> {
            Map<@Nullable Object, @Nullable Object> map = maps.get();
            for (int left = in.readBlockCount(); left > 0; left = next(left, in)) {
                MapEntries.add(map, key.read(in), value.read(in));
            }
            return map;
        };
    }

    public static AvroDecoder union(List<AvroDecoder> branches) {
        AvroDecoder[] decoders = branches.toArray(AvroDecoder[]::new);
        return in -> decoders[in.readIndex(decoders.length)].read(in);
    }

    /** Counts the levels of a type that may contain itself. */
    public static AvroDecoder nested(int levels, AvroDecoder decoder) {
        return in -> {
            in.descend(levels);
            Object value = decoder.read(in);
            in.ascend(levels);
            return value;
        };
    }

    /** Returns a decoder that passes over a value, and returns null. */
    public static AvroDecoder skipping(Schema type) {
        int nullIndex = AvroTypes.nullIndexOfOptional(type);
        Schema member = nullIndex < 0 ? type : type.getTypes().get(1 - nullIndex);
        return in -> {
            if (nullIndex < 0 || in.readIndex(2) != nullIndex) {
                skip(member, in);
            }
            return null;
        };
    }

    /** Reads a whole key or value, from the input's position to its end. The wire format has no length before {@code bytes}. */
    public static AvroDecoder payload(Schema type, AvroDecoder decoder) {
        if (type.getType() == Schema.Type.BYTES) {
            return in -> {
                BinaryOutput withLength = new BinaryOutput();
                withLength.writeBytes(in.readFixed(in.remaining()));
                return decoder.read(new BinaryInput(withLength.toBytes(), 0));
            };
        }
        return in -> {
            Object value = decoder.read(in);
            in.requireEnd();
            return value;
        };
    }

    /** Returns the items that are left in the current or the next block. */
    private static int next(int left, BinaryInput in) throws ValueException {
        return left > 1 ? left - 1 : in.readBlockCount();
    }

    /** Passes over a value. */
    public static void skip(Schema type, BinaryInput in) throws ValueException {
        switch (type.getType()) {
            case NULL -> {}
            case BOOLEAN -> in.skip(1);
            case INT, LONG, ENUM -> in.readLong();
            case FLOAT -> in.skip(Float.BYTES);
            case DOUBLE -> in.skip(Double.BYTES);
            case STRING, BYTES -> in.skip(in.readLength());
            case FIXED -> in.skip(type.getFixedSize());
            case UNION -> skip(type.getTypes().get(in.readIndex(type.getTypes().size())), in);
            case RECORD, ARRAY, MAP -> {
                in.descend(1);
                skipParts(type, in);
                in.ascend(1);
            }
        }
    }

    private static void skipParts(Schema type, BinaryInput in) throws ValueException {
        if (type.getType() == Schema.Type.RECORD) {
            for (Schema.Field field : type.getFields()) {
                skip(field.schema(), in);
            }
            return;
        }
        boolean isMap = type.getType() == Schema.Type.MAP;
        for (int left = in.readBlockCount(); left > 0; left = next(left, in)) {
            if (isMap) {
                in.skip(in.readLength());
            }
            skip(isMap ? type.getValueType() : type.getElementType(), in);
        }
    }
}
