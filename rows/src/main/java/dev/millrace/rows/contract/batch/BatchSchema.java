package dev.millrace.rows.contract.batch;

import java.util.List;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** The columns that hold the values of a Connect schema: one for each field of a struct, or one for a scalar. Any thread. */
public final class BatchSchema {
    private final Schema schema;
    private final List<Schema> columns;
    private final VectorType[] types;
    private final int[] scales;
    private final FieldSetter[] setters;

    private BatchSchema(Schema schema, List<Schema> columns) {
        this.schema = schema;
        this.columns = columns;
        this.types = columns.stream().map(BatchSchema::typeOf).toArray(VectorType[]::new);
        this.scales = columns.stream().mapToInt(BatchSchema::scaleOf).toArray();
        this.setters = FieldSetter.of(isStruct() ? schema.fields() : List.of());
    }

    /** Returns null for a schema with nested values, or with defaults, whose use depends on the settings of each converter. */
    public static @Nullable BatchSchema of(Schema schema) {
        List<Schema> columns = schema.type() == Schema.Type.STRUCT
                ? schema.fields().stream().map(Field::schema).toList()
                : List.of(schema);
        boolean isFlat = !columns.isEmpty()
                && columns.stream().allMatch(column -> column.type().isPrimitive() && column.defaultValue() == null);
        return isFlat ? new BatchSchema(schema, columns) : null;
    }

    private static VectorType typeOf(Schema column) {
        if (column.type() == Schema.Type.BYTES && Decimal.LOGICAL_NAME.equals(column.name())) {
            return VectorType.DECIMAL;
        } else if (column.type() == Schema.Type.INT32 && Date.LOGICAL_NAME.equals(column.name())) {
            return VectorType.DATE;
        } else if (column.type() == Schema.Type.INT32 && Time.LOGICAL_NAME.equals(column.name())) {
            return VectorType.TIME;
        } else if (column.type() == Schema.Type.INT64 && Timestamp.LOGICAL_NAME.equals(column.name())) {
            return VectorType.TIMESTAMP;
        }
        return VectorType.valueOf(column.type().name());
    }

    private static int scaleOf(Schema column) {
        return typeOf(column) == VectorType.DECIMAL
                ? Integer.parseInt(column.parameters().get(Decimal.SCALE_FIELD))
                : 0;
    }

    public Schema schema() {
        return schema;
    }

    public List<Schema> columns() {
        return columns;
    }

    public boolean isStruct() {
        return schema.type() == Schema.Type.STRUCT;
    }

    public RowBatch newBatch(int capacity) {
        ColumnVector[] vectors = new ColumnVector[types.length];
        for (int i = 0; i < types.length; i++) {
            vectors[i] = new ColumnVector(types[i], scales[i], capacity);
        }
        return new RowBatch(vectors, capacity);
    }

    /** Adds a struct to a batch of its schema. Returns false if it has a value that no batch holds. */
    public static boolean add(Struct value, RowBatch rows) {
        int row = rows.nextRow();
        List<Field> fields = value.schema().fields();
        for (int i = 0; i < fields.size(); i++) {
            if (!rows.column(i).set(row, value.get(fields.get(i)))) {
                return false;
            }
        }
        rows.keepRow();
        return true;
    }

    /** Returns a row as a value of the schema. */
    public @Nullable Object value(RowBatch rows, int row) {
        if (!isStruct()) {
            return rows.column(0).get(row);
        }
        Struct struct = new Struct(schema);
        for (int i = 0; i < setters.length; i++) {
            setters[i].setUnchecked(struct, rows.column(i).get(row));
        }
        return struct;
    }
}
