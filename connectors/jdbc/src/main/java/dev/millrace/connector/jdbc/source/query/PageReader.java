package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.dialect.Transfer;
import dev.millrace.connector.jdbc.source.row.BatchReader;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Page;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Divides the result of a {@link Selection} into pages of a limited size. */
final class PageReader {

    private static final int ROW_OVERHEAD_BYTES = 128;
    private static final int VALUE_OVERHEAD_BYTES = 32;

    /** Decides about wide rows. */
    interface Gate {

        /** Returns whether the row may be read. If not, the page ends with its key. */
        boolean admits(Key key, long bytes) throws SQLException;
    }

    private final ResultSet result;
    private final Selection selection;
    private final KeysetQueries queries;
    private final RowReader reader;
    private final boolean fillsBatches;
    private final int lastColumn;
    private final int fieldCount;

    /** The state of the row on which the result stands, from {@link Selection#next}. */
    private long wideBytes;

    PageReader(ResultSet result, Selection selection, KeysetQueries queries, RowReader reader, boolean fillsBatches)
            throws SQLException {
        this.fillsBatches = fillsBatches;
        this.result = result;
        this.selection = selection;
        this.queries = queries;
        this.reader = reader;
        this.lastColumn = result.getMetaData().getColumnCount();
        this.fieldCount = lastColumn - selection.sizeColumns() - queries.key().size();
        this.wideBytes = selection.next(result, lastColumn);
    }

    /** Reads rows until they have this size. */
    Page read(long pageBytes, Gate gate) throws SQLException {
        List<ScannedRow> rows = new ArrayList<>();
        long bytes = 0;
        BatchReader batch = null;
        while (wideBytes >= 0
                && bytes + (batch == null ? 0 : batch.batch().rows().bytes()) < pageBytes) {
            if (rows.isEmpty()) {
                begin();
                batch = fillsBatches ? reader.batchReader(result, queries.dialect()) : null;
            }
            Key key = queries.readKey(result, fieldCount);
            if (wideBytes > 0) {
                if (!gate.admits(key, wideBytes)) {
                    rows.add(ScannedRow.unread(key));
                    break;
                }
                selection.enterWideRow(result, lastColumn);
            }
            ScannedRow row = readRow(key, wideBytes > 0 ? null : batch);
            rows.add(row);
            bytes += bytes(key) + (row.single() == null ? 0 : bytes(row.single()));
            if (batch != null
                    && row.single() != null) { // Such rows come together, and this one may have changed the schema.
                bytes += batch.batch().rows().bytes();
                batch = null;
            }
            wideBytes = selection.next(result, lastColumn);
        }
        return new Page(rows, wideBytes >= 0);
    }

    private ScannedRow readRow(Key key, @Nullable BatchReader batch) throws SQLException {
        if (batch != null && batch.addCurrent()) {
            return ScannedRow.lastOf(key, batch.batch());
        }
        Struct value = reader.read(result);
        return batch != null && batch.add(value) ? ScannedRow.lastOf(key, batch.batch()) : new ScannedRow(key, value);
    }

    /** SQLite takes the type of a column without one from the current row. A copy of stored values needs no such guess. */
    private void begin() throws SQLException {
        reader.begin(
                selection.transfer() == Transfer.IN_PROCESS && !reader.readsAsStored()
                        ? queries.relation().describe(result.getMetaData(), fieldCount, queries.dialect())
                        : selection.columns().stream()
                                .map(Selection.Column::described)
                                .toList());
    }

    /** Estimates the size of a row's key, with the row's own objects. */
    static long bytes(Key key) {
        return ROW_OVERHEAD_BYTES + bytes(key.values());
    }

    private static long bytes(Struct row) {
        long bytes = 0;
        List<Field> fields = row.schema().fields();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            Object value = row.get(field);
            bytes += field.schema().type() == Schema.Type.ARRAY && value != null
                    ? bytes((List<?>) value)
                    : scalarBytes(value);
        }
        return bytes;
    }

    private static long bytes(List<?> values) {
        long bytes = 0;
        for (int i = 0; i < values.size(); i++) {
            bytes += scalarBytes(values.get(i));
        }
        return bytes;
    }

    private static long scalarBytes(@Nullable Object value) {
        long content = 0;
        if (value instanceof String text) {
            content = text.length();
        } else if (value instanceof byte[] bytes) {
            content = bytes.length;
        } else if (value instanceof BigDecimal decimal) {
            content = decimal.precision();
        }
        return VALUE_OVERHEAD_BYTES + content;
    }
}
