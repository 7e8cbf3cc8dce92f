package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.StoredType;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.batch.VectorType;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Gives the columns of a batch the values that Parquet stores. Most have them already, and the others are converted as single values are. */
final class StoredVectors {
    /** Larger counts may stand for infinity. */
    private static final long FINITE_DAYS_MAX = 2_000_000_000;

    private static final long FINITE_UNITS_MAX = 9_000_000_000_000_000_000L;

    private StoredVectors() {}

    /** @param columns those of the values' own schema */
    static RowBatch of(SchemaAndRows values, List<Column> columns) throws ValueException {
        RowBatch rows = values.rows();
        ColumnVector[] vectors = new ColumnVector[rows.width()];
        for (int i = 0; i < vectors.length; i++) {
            ColumnVector own = rows.column(i);
            if (UnavailableValue.isIn(own, rows.size())) {
                throw new ValueException(UnavailableValue.REASON);
            }
            StoredType type = ((Column.Scalar) columns.get(i)).stored;
            vectors[i] =
                    isStoredAsItIs(own, rows.size(), values.schema().columns().get(i), type)
                            ? own
                            : converted(own, rows.size(), type);
        }
        return rows.with(vectors);
    }

    /** Returns stored vectors as the rows that {@link Column} encodes. */
    static List<byte[]> rowsOf(RowBatch rows, List<Column> columns) {
        var buffer = new RowBuffer();
        List<byte[]> encoded = new ArrayList<>(rows.size());
        for (int row = 0; row < rows.size(); row++) {
            buffer.clear();
            for (int i = 0; i < rows.width(); i++) {
                ((Column.Scalar) columns.get(i)).encodeStored(rows.column(i), row, buffer);
            }
            encoded.add(buffer.toBytes());
        }
        return encoded;
    }

    private static boolean isStoredAsItIs(ColumnVector vector, int rows, Schema schema, StoredType type) {
        return switch (ConnectTypes.valueType(schema)) {
            case BOOLEAN, INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, STRING -> true;
            case DECIMAL ->
                type.annotation() instanceof DecimalLogicalTypeAnnotation decimal
                        && decimal.getScale() == vector.scale()
                        && vector.fitsPrecision(rows, decimal.getPrecision());
            case DATE -> !vector.type().hasBytes() && vector.isWithin(rows, -FINITE_DAYS_MAX, FINITE_DAYS_MAX);
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                !vector.type().hasBytes() && vector.isWithin(rows, -FINITE_UNITS_MAX, FINITE_UNITS_MAX);
            default -> false;
        };
    }

    private static ColumnVector converted(ColumnVector vector, int rows, StoredType type) throws ValueException {
        boolean isNumber = type.physical() == PrimitiveTypeName.INT32 || type.physical() == PrimitiveTypeName.INT64;
        var stored = new ColumnVector(isNumber ? VectorType.INT64 : VectorType.BYTES, 0, rows);
        for (int row = 0; row < rows; row++) {
            Object value = vector.get(row);
            if (value == null) {
                stored.setNull(row);
            } else if (isNumber) {
                stored.setLong(row, ((Number) type.toParquet().apply(value)).longValue());
            } else {
                byte[] bytes = (byte[]) type.toParquet().apply(value);
                stored.setBytes(row, bytes, 0, bytes.length);
            }
        }
        return stored;
    }
}
