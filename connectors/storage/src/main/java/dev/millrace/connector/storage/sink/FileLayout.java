package dev.millrace.connector.storage.sink;

import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Makes a file of rows. Several threads may open files at a time. */
public interface FileLayout {

    /** Writes the rows of one file. */
    interface RowWriter {

        void write(byte[] row) throws IOException;

        /** Writes an encoded batch, if the format {@linkplain SinkFormat#takesBatches takes batches}. */
        default void write(RowBatch rows) throws IOException {
            throw new UnsupportedOperationException("This format takes single rows");
        }

        /** Estimates the bytes of the file that the writer holds back. */
        default long pendingBytes() {
            return 0;
        }

        /** Writes the file's end. */
        default void finish() throws IOException {}
    }

    /** Begins a file. Writing to the stream never fails. */
    RowWriter open(OutputStream out) throws IOException;

    /** Returns the single rows of a batch that a {@link RowEncoder} has made. */
    default List<byte[]> rowsOf(RowBatch rows) {
        throw new UnsupportedOperationException("This format takes single rows");
    }

    /** Returns the number of columns, or 1 if rows name their own. */
    default int width() {
        return 1;
    }

    /** Adapts a table's row from an earlier layout of this width. */
    default byte[] padded(byte[] row, int width) {
        return row;
    }
}
