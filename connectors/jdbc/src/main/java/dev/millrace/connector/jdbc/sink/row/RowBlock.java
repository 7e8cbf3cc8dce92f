package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sink.row.value.FittedColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rows with the same action and target, in columnar form. The values in the key's columns are not null.
 *
 * @param heapBytes the estimated memory of the rows and their records
 */
public record RowBlock(SinkRow.Action action, Target target, List<FittedColumn> columns, int size, long heapBytes) {

    public SinkRow row(int index) {
        @Nullable Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = columns.get(i).get(index);
        }
        return new SinkRow(action, target, values, null);
    }

    public void addRowsTo(List<SinkRow> rows) {
        for (int index = 0; index < size; index++) {
            rows.add(row(index));
        }
    }
}
