package dev.millrace.connector.iceberg.file;

import dev.millrace.connector.parquet.sink.PhysicalLayout;
import dev.millrace.rows.ValueException;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.Schema;
import org.jspecify.annotations.Nullable;

/** The columns and statistics of new files. One thread. */
public record FileLayout(Schema schema, PhysicalLayout physical, MetricsConfig metrics) {

    public byte[] encode(@Nullable Object[] row) throws ValueException {
        return physical.encode(StoredValues.ofRow(schema.columns(), row));
    }
}
