package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/** Describes the Parquet files of one schema. */
record ParquetLayout(FileSchema schema, CompressionCodecName codec, long rowGroupBytes) implements FileLayout {

    @Override
    public int width() {
        return schema.columns().size();
    }

    @Override
    public RowWriter open(OutputStream out) throws IOException {
        return new RowGroups(this, out);
    }

    @Override
    public List<byte[]> rowsOf(RowBatch rows) {
        return StoredVectors.rowsOf(rows, schema.columns());
    }
}
