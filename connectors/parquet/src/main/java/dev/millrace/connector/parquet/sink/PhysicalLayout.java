package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Describes files whose columns the caller has chosen, as a table format does. Each scalar is given as it is stored: a boolean, a number or bytes.
 * A row or a group is an array. One thread.
 */
public final class PhysicalLayout {

    private final ParquetLayout layout;
    private final RowBuffer buffer = new RowBuffer();

    public PhysicalLayout(MessageType columns, CompressionCodecName codec, long rowGroupBytes) {
        layout = new ParquetLayout(new FileSchema(new FileMetaData(columns, Map.of(), null)), codec, rowGroupBytes);
    }

    /** Returns a row as {@link RowGroups} takes it. */
    public byte[] encode(@Nullable Object[] row) throws ValueException {
        buffer.clear();
        Column.Group.encodeFields(layout.schema().columns(), row, buffer);
        return buffer.toBytes();
    }

    public RowGroups open(OutputStream out) throws IOException {
        return new RowGroups(layout, out);
    }
}
