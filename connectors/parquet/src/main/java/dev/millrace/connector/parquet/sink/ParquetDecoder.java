package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.source.PhysicalRows;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.connector.storage.sink.verify.RowDecoder;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.CellText;
import dev.millrace.rows.connect.Cells;
import dev.millrace.rows.connect.ConnectValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.jspecify.annotations.Nullable;

/** Reads the sink's rows with the source's types. */
public final class ParquetDecoder implements RowDecoder {
    private final RowBuffer buffer = new RowBuffer();

    @Override
    public Cells cells(byte[] row, FileLayout layout) throws ValueException {
        FileSchema schema = ((ParquetLayout) layout).schema();
        ByteBuffer bytes = ByteBuffer.wrap(row);
        @Nullable String[] cells = new String[layout.width()];
        for (int i = 0; i < cells.length; i++) {
            Column column = schema.columns().get(i);
            Object value = column.decode(bytes);
            if (value != null) {
                cells[i] = column.type().getLogicalTypeAnnotation() instanceof JsonLogicalTypeAnnotation
                        ? CellText.document(value.toString())
                        : CellText.of(value);
            }
        }
        return new Cells(schema.names(), cells);
    }

    @Override
    public byte[] convert(byte[] row, FileLayout from, FileLayout to) throws ValueException {
        FileSchema wanted = ((ParquetLayout) to).schema();
        ByteBuffer bytes = ByteBuffer.wrap(row);
        Map<String, Object> values = new HashMap<>();
        for (Column column : ((ParquetLayout) from).schema().columns()) {
            Object value = column.decode(bytes);
            if (value != null) {
                values.put(column.type().getName(), value);
            }
        }
        buffer.clear();
        for (Field field : wanted.fields()) {
            Object value = values.remove(field.name());
            try {
                wanted.columns()
                        .get(field.index())
                        .encode(value == null ? null : ConnectValues.toConnect(field.schema(), value), buffer);
            } catch (ValueException e) {
                throw e.in(field.name());
            }
        }
        if (!values.isEmpty()) {
            throw new ValueException("has no column").in(Collections.min(values.keySet()));
        }
        return buffer.toBytes();
    }

    @Override
    public Rows open(FileBytes file, FileLayout expected) throws IOException {
        var stored = new PhysicalRows(file);
        var settings = (ParquetLayout) expected;
        var layout = new ParquetLayout(new FileSchema(stored.footer()), settings.codec(), settings.rowGroupBytes());
        return new Rows() {
            private byte[] row = {};

            @Override
            public FileLayout layout() {
                return layout;
            }

            @Override
            public @Nullable Cells next() throws IOException, ValueException {
                Struct values = stored.next();
                if (values == null) {
                    return null;
                }
                buffer.clear();
                try {
                    Column.Group.encodeFields(layout.schema().columns(), values, buffer);
                } catch (ClassCastException e) {
                    throw new IOException("a column has a form that the sink does not write", e);
                }
                row = buffer.toBytes();
                return cells(row, layout);
            }

            @Override
            public byte[] encoded() {
                return row;
            }
        };
    }
}
