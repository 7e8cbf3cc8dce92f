package dev.millrace.rows.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.value.Unicode;
import java.util.List;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Writes the rows of a {@link RowBatch} as flat Avro records or as scalars, and reads them, without an object for a value. Immutable. */
public final class AvroBatchCodec {
    private static final int NO_UNION = -1;

    /** @param nullIndex the position of null in a union of two types, or {@link #NO_UNION} */
    private record Slot(int nullIndex, int precision) {}

    private final Slot[] slots;

    private AvroBatchCodec(Slot[] slots) {
        this.slots = slots;
    }

    /** Returns null unless each Avro type is that of its column in the model, alone or in a union with null. */
    public static @Nullable AvroBatchCodec of(List<Schema> types, RowBatch model) throws ValueException {
        Slot[] slots = new Slot[types.size()];
        for (int i = 0; i < slots.length; i++) {
            Schema type = types.get(i);
            int nullIndex = AvroTypes.nullIndexOfOptional(type);
            Schema member = nullIndex == NO_UNION ? type : type.getTypes().get(1 - nullIndex);
            if (!carries(member, model.column(i))) {
                return null;
            }
            VectorType own = model.column(i).type();
            slots[i] = new Slot(
                    nullIndex,
                    own == VectorType.DECIMAL
                            ? AvroTypes.number(member, Props.PRECISION, Integer.MAX_VALUE)
                            : Integer.MAX_VALUE);
        }
        return new AvroBatchCodec(slots);
    }

    private static boolean carries(Schema type, ColumnVector column) throws ValueException {
        return switch (column.type()) {
            case BOOLEAN -> type.getType() == Schema.Type.BOOLEAN;
            case INT8, INT16, INT32, DATE, TIME -> type.getType() == Schema.Type.INT;
            case INT64, TIMESTAMP -> type.getType() == Schema.Type.LONG;
            case FLOAT32 -> type.getType() == Schema.Type.FLOAT;
            case FLOAT64 -> type.getType() == Schema.Type.DOUBLE;
            case STRING -> type.getType() == Schema.Type.STRING;
            case BYTES -> type.getType() == Schema.Type.BYTES && StandardType.of(type) == null;
            case DECIMAL ->
                StandardType.of(type) == StandardType.DECIMAL
                        && AvroTypes.number(type, Props.SCALE, 0) == column.scale();
        };
    }

    /** Returns the bytes of each row, behind a prefix; null if a value does not fit its Avro type. */
    public @Nullable ColumnVector write(RowBatch rows, byte[] prefix) {
        for (int i = 0; i < slots.length; i++) {
            if (!rows.column(i).fitsPrecision(rows.size(), slots[i].precision)) {
                return null;
            }
        }
        var out = new BinaryOutput(Math.toIntExact(rows.bytes() + (long) rows.size() * prefix.length));
        var written = new ColumnVector(VectorType.BYTES, 0, rows.size());
        for (int row = 0; row < rows.size(); row++) {
            int start = out.size();
            out.writeFixed(prefix);
            if (!write(rows, row, out)) {
                return null;
            }
            written.setRange(row, start, out.size() - start);
        }
        written.share(out.array());
        return written;
    }

    private boolean write(RowBatch rows, int row, BinaryOutput out) {
        for (int i = 0; i < slots.length; i++) {
            Slot slot = slots[i];
            ColumnVector column = rows.column(i);
            if (slot.nullIndex != NO_UNION) {
                out.writeLong(column.isNull(row) ? slot.nullIndex : 1 - slot.nullIndex);
            }
            if (column.isNull(row)) {
                if (slot.nullIndex == NO_UNION) {
                    return false;
                }
                continue;
            }
            switch (column.type()) {
                case BOOLEAN -> out.writeBoolean(column.getLong(row) != 0);
                case FLOAT32 -> out.writeLittleEndian(column.getLong(row), Float.BYTES);
                case FLOAT64 -> out.writeLittleEndian(column.getLong(row), Double.BYTES);
                case DECIMAL -> out.writeDecimal(column.getLong(row));
                case STRING, BYTES -> {
                    out.writeLong(column.length(row));
                    out.writeFixed(column.bytes(), column.start(row), column.length(row));
                }
                default -> out.writeLong(column.getLong(row));
            }
        }
        return true;
    }

    /** Adds the row in a range of bytes. Returns false if the columns can't hold it. */
    public boolean read(byte[] record, int start, int end, RowBatch rows) throws ValueException {
        var in = BinaryInput.ofRange(record, start, end);
        int row = rows.nextRow();
        for (int i = 0; i < slots.length; i++) {
            if (slots[i].nullIndex != NO_UNION && in.readIndex(2) == slots[i].nullIndex) {
                rows.column(i).setNull(row);
            } else if (!read(record, in, rows.column(i), row)) {
                return false;
            }
        }
        in.requireEnd();
        rows.keepRow();
        return true;
    }

    private static boolean read(byte[] record, BinaryInput in, ColumnVector column, int row) throws ValueException {
        return switch (column.type()) {
            case BOOLEAN -> column.setLong(row, in.readByte());
            case FLOAT32 -> column.setLong(row, in.readLittleEndian(Float.BYTES));
            case FLOAT64 -> column.setLong(row, in.readLittleEndian(Double.BYTES));
            case DECIMAL -> {
                int length = in.readLength();
                yield length > 0 && length <= Long.BYTES && column.setLong(row, in.readBigEndian(length));
            }
            case STRING, BYTES -> {
                int length = in.readLength();
                int start = in.skip(length);
                column.setBytes(row, record, start, length);
                yield column.type() == VectorType.BYTES || Unicode.isUtf8(record, start, start + length);
            }
            default -> column.setLong(row, in.readLong());
        };
    }
}
