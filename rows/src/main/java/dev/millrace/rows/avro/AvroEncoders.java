package dev.millrace.rows.avro;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.value.RowField;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;

/** Creates the encoders of the types with parts. They write from the rows, lists and maps of an adapter. */
public final class AvroEncoders {

    private AvroEncoders() {}

    public static AvroEncoder row(List<RowField<AvroEncoder>> fields) {
        RowField.Getter[] getters = fields.stream().map(RowField::getter).toArray(RowField.Getter[]::new);
        AvroEncoder[] encoders = fields.stream().map(RowField::encoder).toArray(AvroEncoder[]::new);
        return (value, out) -> {
            Object row = as(Object.class, value);
            for (int i = 0; i < encoders.length; i++) {
                try {
                    encoders[i].write(getters[i].get(row), out);
                } catch (ValueException e) {
                    throw e.in(fields.get(i).place());
                }
            }
        };
    }

    public static AvroEncoder list(AvroEncoder items) {
        return (value, out) -> {
            Collection<?> list = as(Collection.class, value);
            beginItems(list.size(), out);
            for (Object item : list) {
                items.write(item, out);
            }
            out.writeLong(0);
        };
    }

    /** Writes a map, or an array of records with a key and a value, which has the same bytes. */
    public static AvroEncoder map(AvroEncoder keys, AvroEncoder values) {
        return (value, out) -> {
            Map<?, ?> map = as(Map.class, value);
            beginItems(map.size(), out);
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                keys.write(entry.getKey(), out);
                values.write(entry.getValue(), out);
            }
            out.writeLong(0);
        };
    }

    /**
     * Writes values as one branch of a union, and null as another.
     *
     * @param nullIndex -1 if the union has no null
     */
    public static AvroEncoder nullOr(int nullIndex, int index, AvroEncoder member) {
        return (value, out) -> {
            if (value != null) {
                out.writeLong(index);
                member.write(value, out);
            } else if (nullIndex >= 0) {
                out.writeLong(nullIndex);
            } else {
                throw new ValueException("is null, and its schema requires a value");
            }
        };
    }

    /** Writes a whole key or value. The wire format has no length before {@code bytes}. */
    public static AvroEncoder payload(Schema type, AvroEncoder encoder) {
        if (type.getType() != Schema.Type.BYTES) {
            return encoder;
        }
        return (value, out) -> {
            BinaryOutput withLength = new BinaryOutput();
            encoder.write(value, withLength);
            out.writeFixed(new BinaryInput(withLength.toBytes(), 0).readBytes());
        };
    }

    /** All items are in one block. */
    private static void beginItems(int count, BinaryOutput out) {
        if (count > 0) {
            out.writeLong(count);
        }
    }
}
