package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sink.row.value.ColumnValues;
import dev.millrace.connector.jdbc.sink.row.value.FittedColumn;
import dev.millrace.connector.jdbc.sink.row.value.PlainVectors;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a batch of records to a {@link RowBlock}, column by column. If a value is bad, this class gives up on the batch. {@link RowMaker} then converts the
 * records one by one, and reports the error with its record. Task's thread only.
 */
final class BlockMaker {

    /** Checks whether the conversion from {@code given} to {@code fitted} has changed the value, as by rounding. If so, the check may warn or throw. */
    interface LossCheck {
        void check(RowMaker.Mapping mapping, int index, Object given, @Nullable Object fitted) throws ValueException;
    }

    // These two estimate the memory of a block: COPIES is how many times the bytes of a value are held in memory, and
    // VALUE_BYTES is the size of one value as a Java object.
    private static final int COPIES = 4;
    private static final int VALUE_BYTES = 32;

    private final ColumnValues values;
    private final @Nullable PlainVectors vectors;
    private final LossCheck losses;

    /** @param vectors converts whole columns at once; null if the database needs each value as an object */
    BlockMaker(ColumnValues values, @Nullable PlainVectors vectors, LossCheck losses) {
        this.values = values;
        this.vectors = vectors;
        this.losses = losses;
    }

    /** Returns null if the records have to be converted one by one. */
    @Nullable
    RowBlock make(ColumnarSinkRecords records, SinkRow.Action action, RowMaker.Mapping mapping) {
        if (!mapping.behind().isEmpty()
                || !mapping.copies().stream()
                        .allMatch(copy -> areEqual(mapping.inputs().get(copy.index()), copy.field(), records))) {
            return null;
        }
        List<FittedColumn> columns = new ArrayList<>();
        try {
            for (Shape.Input input : mapping.inputs()) {
                ColumnVector given = vector(input, records);
                boolean isKey = columns.size() < mapping.target().keys();
                if (given == null
                        || (isKey && given.hasNull(records.size()))
                        || UnavailableValue.isIn(given, records.size())) {
                    return null;
                }
                columns.add(fit(mapping, columns.size(), given, records.size()));
            }
        } catch (ValueException reportedWithItsRecord) {
            return null;
        }
        long bytes = records.values().rows().bytes()
                + (records.keys() == null ? 0 : records.keys().rows().bytes());
        return new RowBlock(
                action,
                mapping.target(),
                columns,
                records.size(),
                COPIES * bytes + (long) VALUE_BYTES * records.size() * columns.size());
    }

    /**
     * Returns the vector with an input's values; null if the input has no vector or its type is not primitive. For example, a decimal with a variable scale is
     * not primitive: it is a single value in the table, but a struct of several vectors in the batch.
     */
    private static @Nullable ColumnVector vector(Shape.Input input, ColumnarSinkRecords records) {
        return input.schema() != null && input.schema().type().isPrimitive()
                ? input.source().vector(records)
                : null;
    }

    private static boolean areEqual(Shape.Input key, Shape.Input field, ColumnarSinkRecords records) {
        ColumnVector one = vector(key, records);
        ColumnVector other = vector(field, records);
        if (one == null
                || other == null
                || one.type() != other.type()
                || one.scale() != other.scale()
                || ConnectTypes.logicalType(key.schema()) != ConnectTypes.logicalType(field.schema())) {
            return false;
        }
        for (int row = 0; row < records.size(); row++) {
            if (!one.isEqual(row, other, row)) {
                return false;
            }
        }
        return true;
    }

    private FittedColumn fit(RowMaker.Mapping mapping, int index, ColumnVector given, int rows) throws ValueException {
        ColumnValues.Fitting fitting = mapping.fittings()[index];
        ColumnVector plain = vectors == null
                ? null
                : vectors.fit(fitting, given, rows, index < mapping.target().keys());
        @Nullable Object[] fitted = new Object[rows];
        for (int row = 0; row < rows; row++) {
            Object value = given.get(row);
            if (value != null) {
                fitted[row] = values.fit(fitting, value);
                losses.check(mapping, index, value, fitted[row]);
                if (plain != null) {
                    break; // All values in 'plain' have the same loss, if any, so checking the first is enough.
                }
            }
        }
        return plain == null
                ? new FittedColumn.Boxed(fitted)
                : new FittedColumn.Primitive(fitting.column().kind(), plain);
    }
}
