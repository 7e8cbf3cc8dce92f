package dev.millrace.connector.iceberg.sink;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.file.StoredValues;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * A batch of records as the columns that Parquet stores. Most have those values already, and the others are converted as single values are.
 *
 * @param keys the key of each row; none for rows without one
 */
record StoredBatch(RowBatch rows, List<@Nullable Object[]> keys) {

    /** Larger counts may stand for infinity. */
    private static final long FINITE_DAYS_MAX = 2_000_000_000;

    private static final long FINITE_MICROS_MAX = 9_000_000_000_000_000_000L;

    /** Returns null if the records have to go one by one, as for a bad value. */
    static @Nullable StoredBatch of(ColumnarSinkRecords records, RecordLayout layout) {
        int size = records.size();
        var given = new ColumnVector[layout.columns.fields().size()];
        var stored = new ColumnVector[given.length];
        var keys = new Object[layout.key.isEmpty() ? 0 : size][layout.key.size()];
        try {
            for (RecordLayout.Part part : layout.parts) {
                ColumnVector vector = vectorOf(part, records);
                boolean hasBadNull = vector.hasNull(size) && (part.column().isRequired() || part.field() == null);
                if (hasBadNull
                        || UnavailableValue.isIn(vector, size)
                        || (part.repeats() && !areEqual(vector, given[part.place()], size))) {
                    return null;
                }
                if (!part.repeats()) {
                    given[part.place()] = vector;
                    stored[part.place()] = isStoredAsItIs(vector, size, part) ? vector : converted(vector, size, part);
                }
                int inKey = layout.key.indexOf(part.place());
                for (int row = 0; row < size && part.isOfKey(); row++) {
                    keys[row][inKey] = part.convert(vector.get(row));
                }
            }
        } catch (ValueException reportedWithItsRecord) {
            return null;
        }
        for (int i = 0; i < stored.length; i++) {
            NestedField column = layout.columns.fields().get(i);
            if (column.type().isNestedType()
                    || (stored[i] == null && column.isRequired())
                    || layout.defaulted.contains(i)) {
                return null;
            }
            stored[i] = stored[i] == null ? nulls(VectorType.BYTES, size) : stored[i];
        }
        return new StoredBatch(records.values().rows().with(stored), Arrays.asList(keys));
    }

    private static ColumnVector vectorOf(RecordLayout.Part part, ColumnarSinkRecords records) {
        SchemaAndRows side = part.isOfKey() ? requireNonNull(records.keys()) : records.values();
        return side.rows().column(part.field() == null ? 0 : part.field().index());
    }

    private static boolean areEqual(ColumnVector one, ColumnVector other, int size) {
        return one.type() == other.type()
                && one.scale() == other.scale()
                && IntStream.range(0, size).allMatch(row -> one.isEqual(row, other, row));
    }

    private static boolean isStoredAsItIs(ColumnVector vector, int size, RecordLayout.Part part) {
        Type type = part.column().type();
        return switch (ConnectTypes.valueType(part.schema())) {
            case BOOLEAN -> type instanceof Types.BooleanType;
            case INT8, INT16, INT32 -> type instanceof Types.IntegerType || type instanceof Types.LongType;
            case INT64 -> type instanceof Types.LongType;
            case FLOAT32 -> type instanceof Types.FloatType;
            case FLOAT64 -> type instanceof Types.DoubleType;
            case STRING, JSON -> type instanceof Types.StringType;
            case DECIMAL ->
                type instanceof Types.DecimalType decimal
                        && vector.type() == VectorType.DECIMAL
                        && decimal.scale() == vector.scale()
                        && vector.fitsPrecision(size, decimal.precision());
            case DATE ->
                type instanceof Types.DateType
                        && !vector.type().hasBytes()
                        && vector.isWithin(size, -FINITE_DAYS_MAX, FINITE_DAYS_MAX);
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                countsTimestamps(part, 6) && vector.isWithin(size, -FINITE_MICROS_MAX, FINITE_MICROS_MAX);
            default -> false;
        };
    }

    private static boolean countsTimestamps(RecordLayout.Part part, int fractionDigits) {
        LogicalType logical = ConnectTypes.logicalType(part.schema());
        return part.column().type() instanceof Types.TimestampType
                && logical != null
                && logical.fractionDigits() == fractionDigits
                && (logical.valueType() == ValueType.TIMESTAMP || logical.valueType() == ValueType.LOCAL_TIMESTAMP);
    }

    private static ColumnVector converted(ColumnVector vector, int size, RecordLayout.Part part) throws ValueException {
        boolean isMillis =
                countsTimestamps(part, 3) && vector.isWithin(size, -FINITE_MICROS_MAX / 1000, FINITE_MICROS_MAX / 1000);
        ColumnVector stored = null;
        for (int row = 0; row < size; row++) {
            if (!vector.isNull(row)) {
                Object value = isMillis
                        ? (Object) (vector.getLong(row) * 1000)
                        : StoredValues.of(part.column(), part.convert(vector.get(row)));
                stored = stored == null ? nulls(typeOf(value), size) : stored;
                if (!stored.set(row, value)) {
                    throw new ValueException("fits no batch");
                }
            }
        }
        return stored == null ? vector : stored;
    }

    private static VectorType typeOf(@Nullable Object stored) {
        if (stored instanceof Integer || stored instanceof Long) {
            return stored instanceof Long ? VectorType.INT64 : VectorType.INT32;
        }
        return stored instanceof Double ? VectorType.FLOAT64 : VectorType.BYTES;
    }

    private static ColumnVector nulls(VectorType type, int size) {
        var vector = new ColumnVector(type, 0, size);
        IntStream.range(0, size).forEach(vector::setNull);
        return vector;
    }
}
