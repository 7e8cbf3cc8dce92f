package dev.millrace.rows.contract.batch;

import org.jspecify.annotations.Nullable;

/** The keys or the values of many records. */
public record SchemaAndRows(BatchSchema schema, RowBatch rows) {
    public @Nullable Object value(int row) {
        return schema.value(rows, row);
    }
}
