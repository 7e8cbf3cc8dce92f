package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Gathers the rows of a file that are like the last single record into a batch, and passes all others on. One thread. */
final class RowBatcher {
    /** Smaller batches cost more than they save, and a row that ends one is converted twice. */
    private static final int BATCH_ROWS_MIN = 8;

    private static final int SINGLES_AFTER_SMALL_BATCH = 64;

    private record Model(SourceRecord record, RecordShape shape, BatchSchema columns) {}

    /** Rows that follow a single record, and share its source partition, topic and time. */
    static final class Batch {
        private final Model model;
        private final RowPositions positions;
        final RowBatch rows;
        long lastLine;
        long recordBytes;

        private Batch(Model model, RowPositions positions, int capacity) {
            this.model = model;
            this.positions = positions;
            this.rows = model.columns.newBatch(capacity);
        }

        ColumnarSourceRecords records() {
            return new ColumnarSourceRecords(
                    model.record,
                    model.shape.keys(rows),
                    new SchemaAndRows(model.columns, rows),
                    positions::offsetAfter);
        }
    }

    private interface Outcome {
        @Nullable
        RowCursor get() throws IOException;
    }

    private final OpenFile file;

    /** The row or the failure that has ended the last batch. It comes after that batch's rows. */
    private @Nullable Outcome pending;

    private @Nullable Model model;
    private int lastBatchRows;
    private long singlesUntilRow;

    RowBatcher(OpenFile file) {
        this.file = file;
    }

    /** Returns the next row that is in no batch, as {@link OpenFile#next} does. */
    @Nullable
    RowCursor nextSingle() throws IOException {
        Outcome first = pending;
        pending = null;
        model = null;
        return first != null ? first.get() : file.next();
    }

    /** Lets the rows after the last single one form a batch like its record. */
    void follow(SourceRecord record, RecordShape shape) {
        BatchSchema columns = shape.valueColumns();
        model = columns == null ? null : new Model(record, shape, columns);
    }

    /** Returns null if the next row has to go alone. */
    @Nullable
    Batch nextBatch(long skipped, int rowsMax, long bytesMax) {
        if (model == null || file.rows() < singlesUntilRow) {
            return null;
        }
        var batch = new Batch(model, new RowPositions(file, skipped, lastBatchRows), lastBatchRows);
        try {
            while (pending == null && batch.rows.size() < rowsMax && batch.recordBytes < bytesMax) {
                addRow(batch);
            }
        } catch (IOException | UncheckedIOException | ConnectException e) {
            pending = () -> {
                throw e;
            };
        }
        lastBatchRows = batch.rows.size();
        if (pending != null && lastBatchRows < BATCH_ROWS_MIN) {
            singlesUntilRow = file.rows() + SINGLES_AFTER_SMALL_BATCH;
        }
        return lastBatchRows == 0 ? null : batch;
    }

    private void addRow(Batch batch) throws IOException {
        RowCursor row = file.next();
        if (row != null && row.addTo(batch.rows)) {
            batch.positions.add(row);
            batch.lastLine = row.line();
            batch.recordBytes += row.recordBytes();
        } else {
            pending = () -> row;
        }
    }
}
