package dev.millrace.streams.record.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.client.WireFormat;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.Reading;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Reads many Avro records of one schema into the columns of a query's table. Numbers become no objects. One thread only. */
final class AvroColumns {

    /**
     * @param member the field's type without its null
     * @param column {@link RecordMapping#NONE} if the field is skipped
     * @param numbers an empty column of the field's numbers; null if the decoder reads it
     */
    private record Field(
            int nullIndex,
            Schema member,
            int column,
            DeclaredType type,
            AvroDecoder decoder,
            @Nullable ColumnVector numbers) {}

    private final Field[] fields;
    private final int width;

    private AvroColumns(Field[] fields, int width) {
        this.fields = fields;
        this.width = width;
    }

    /** Returns null unless the type is a query's row, and the schema has each of its columns once. */
    static @Nullable AvroColumns of(Schema schema, DeclaredType type) {
        if (!(type.reading() instanceof Reading.Columns row) || schema.getType() != Schema.Type.RECORD) {
            return null;
        }
        List<String> names =
                schema.getFields().stream().map(AvroTypes::connectName).toList();
        if (row.names().stream().anyMatch(name -> Collections.frequency(names, name) != 1)) {
            return null;
        }
        var fields = new Field[names.size()];
        for (int i = 0; i < fields.length; i++) {
            Schema written = schema.getFields().get(i).schema();
            int nullIndex = AvroTypes.nullIndexOfOptional(written);
            Schema member = nullIndex < 0 ? written : written.getTypes().get(1 - nullIndex);
            int column = row.names().indexOf(names.get(i));
            DeclaredType wanted = type.argument(column);
            fields[i] = new Field(
                    nullIndex,
                    member,
                    column,
                    wanted,
                    new AvroReaders().of(member, wanted),
                    numbers(member, wanted.raw()));
        }
        return new AvroColumns(fields, row.names().size());
    }

    private static @Nullable ColumnVector numbers(Schema written, Class<?> wanted) {
        LogicalType logical = AvroReaders.logicalType(written);
        Schema.Type kind = written.getType();
        if (wanted == Long.class && logical == null && (kind == Schema.Type.INT || kind == Schema.Type.LONG)) {
            return new ColumnVector(VectorType.INT64, 0, 0);
        }
        boolean isDecimal =
                wanted == BigDecimal.class && logical == LogicalType.CONNECT_DECIMAL && kind == Schema.Type.BYTES;
        return isDecimal && AvroReaders.scale(written) instanceof Integer scale
                ? new ColumnVector(VectorType.DECIMAL, scale, 0)
                : null;
    }

    /** Returns null unless all records name the schema as the first does, and fit the columns. */
    @Nullable
    List<BatchColumn> read(ColumnVector records, int count) {
        var columns = new BatchColumn[width];
        for (Field field : fields) {
            if (field.column != RecordMapping.NONE) {
                columns[field.column] = field.numbers == null
                        ? new BatchColumn.Boxed(new Object[count])
                        : new BatchColumn.Numbers(new ColumnVector(field.numbers.type(), field.numbers.scale(), count));
            }
        }
        byte[] first = records.copyOfBytes(0);
        byte[] tag = Arrays.copyOf(first, WireFormat.tagLength(first));
        try {
            for (int row = 0; row < count; row++) {
                var in = BinaryInput.ofRange(
                        records.bytes(), records.start(row), records.start(row) + records.length(row));
                if (!in.skipIfNext(tag) || !readRow(in, columns, row)) {
                    return null;
                }
            }
            for (Field field : fields) {
                if (field.numbers != null
                        && !areUnchanged(((BatchColumn.Numbers) columns[field.column]).vector(), count, field.type)) {
                    return null;
                }
            }
        } catch (ValueException | RuntimeException reportedWithItsRecord) {
            return null;
        }
        return List.of(columns);
    }

    private boolean readRow(BinaryInput in, BatchColumn[] columns, int row) throws ValueException {
        for (Field field : fields) {
            boolean isNull = field.nullIndex >= 0 && in.readIndex(2) == field.nullIndex;
            BatchColumn column = field.column == RecordMapping.NONE ? null : columns[field.column];
            if (column instanceof BatchColumn.Numbers numbers) {
                if (isNull) {
                    numbers.vector().setNull(row);
                } else if (!readNumber(in, field.member.getType(), numbers.vector(), row)) {
                    return false;
                }
            } else if (column instanceof BatchColumn.Boxed boxed) {
                boxed.values()[row] = isNull ? null : field.decoder.read(in);
            } else if (!isNull) {
                AvroDecoders.skip(field.member, in);
            }
        }
        return in.remaining() == 0;
    }

    private static boolean readNumber(BinaryInput in, Schema.Type kind, ColumnVector vector, int row)
            throws ValueException {
        if (kind != Schema.Type.BYTES) {
            return vector.setLong(row, kind == Schema.Type.INT ? in.readInt() : in.readLong());
        }
        int length = in.readLength();
        return length > 0 && length <= Long.BYTES && vector.setLong(row, in.readBigEndian(length));
    }

    /** Returns whether a type takes the numbers as they are. Its range has no gaps, so the least and the greatest number decide. */
    private static boolean areUnchanged(ColumnVector numbers, int count, DeclaredType type) throws ValueException {
        int least = -1;
        int greatest = -1;
        for (int row = 0; row < count; row++) {
            if (!numbers.isNull(row)) {
                least = least < 0 || numbers.getLong(row) < numbers.getLong(least) ? row : least;
                greatest = greatest < 0 || numbers.getLong(row) > numbers.getLong(greatest) ? row : greatest;
            }
        }
        return least < 0 || (isUnchanged(numbers.get(least), type) && isUnchanged(numbers.get(greatest), type));
    }

    private static boolean isUnchanged(@Nullable Object number, DeclaredType type) throws ValueException {
        return number == null || number.equals(Documents.to(type, null).apply(number));
    }
}
