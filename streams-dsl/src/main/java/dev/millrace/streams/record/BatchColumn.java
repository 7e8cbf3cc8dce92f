package dev.millrace.streams.record;

import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of one column of a {@link RelationBatch}. Immutable. */
public sealed interface BatchColumn {

    @Nullable
    Object get(int row);

    boolean isNull(int row);

    BatchColumn select(int[] rows);

    /** Returns the values as {@link Numbers} if they can have that form. */
    static BatchColumn of(@Nullable Object[] values) {
        Object first =
                Arrays.stream(values).filter(Objects::nonNull).findFirst().orElse(null);
        var vector = first instanceof BigDecimal decimal
                ? new ColumnVector(VectorType.DECIMAL, decimal.scale(), values.length)
                : new ColumnVector(VectorType.INT64, 0, values.length);
        for (int row = 0; row < values.length; row++) {
            if (!vector.set(row, values[row])) {
                return new Boxed(values);
            }
        }
        return new Numbers(vector);
    }

    /** Whole numbers, or decimals of one scale, as longs. */
    record Numbers(ColumnVector vector) implements BatchColumn {

        @Override
        public @Nullable Object get(int row) {
            return vector.get(row);
        }

        @Override
        public boolean isNull(int row) {
            return vector.isNull(row);
        }

        @Override
        public BatchColumn select(int[] rows) {
            var selected = new ColumnVector(vector.type(), vector.scale(), rows.length);
            for (int at = 0; at < rows.length; at++) {
                if (vector.isNull(rows[at])) {
                    selected.setNull(at);
                } else {
                    selected.setLong(at, vector.getLong(rows[at]));
                }
            }
            return new Numbers(selected);
        }
    }

    /** Values of any type, as a row has them. */
    record Boxed(@Nullable Object[] values) implements BatchColumn {

        @Override
        public @Nullable Object get(int row) {
            return values[row];
        }

        @Override
        public boolean isNull(int row) {
            return values[row] == null;
        }

        @Override
        public BatchColumn select(int[] rows) {
            @Nullable Object[] selected = new Object[rows.length];
            Arrays.setAll(selected, at -> values[rows[at]]);
            return new Boxed(selected);
        }
    }
}
