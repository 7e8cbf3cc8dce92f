package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.StagedFile;
import dev.millrace.rows.contract.batch.RowBatch;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file that is not finished. Its rows go to the store as they arrive, or wait in a spool: the file then has no descriptor, compressor or
 * upload until it is completed. After an {@link IOException} the same call can be repeated. One thread at a time.
 */
final class OutputFile {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final StagedFile staged;
    private final FileLayout layout;
    private final Compression compression;
    private final Spool.@Nullable Rows spooled;
    private final FileBuffer buffer = new FileBuffer();

    // Set only between the file's beginning and its end, since they may take megabytes.
    private @Nullable OutputStream contents;
    private FileLayout.@Nullable RowWriter writer;

    private long records;
    private boolean isEnded;
    private Manifest.@Nullable Move move;

    /** Begins a file without a spool. */
    OutputFile(StagedFile staged, FileLayout layout, Compression compression) throws IOException {
        this(staged, layout, compression, null);
        writer();
    }

    OutputFile(StagedFile staged, FileLayout layout, Compression compression, Spool.@Nullable Rows spooled) {
        this.staged = staged;
        this.layout = layout;
        this.compression = compression;
        this.spooled = spooled;
    }

    private FileLayout.RowWriter writer() throws IOException {
        if (writer == null) {
            staged.open();
            contents = compression.compress(buffer);
            writer = layout.open(contents);
        }
        return writer;
    }

    FileLayout layout() {
        return layout;
    }

    long records() {
        return records;
    }

    /** Estimates the file's size. Spooled rows count before any compression, and the bytes that a compressor holds back do not count. */
    long size() {
        return spooled != null ? spooled.bytes() : buffer.total() + (writer == null ? 0 : writer.pendingBytes());
    }

    /** Adds a row, unless it throws. */
    void write(byte[] row) throws IOException {
        if (spooled == null) {
            stream(row);
        } else {
            spooled.add(List.of(row));
        }
        records++;
    }

    /** Adds rows, or none if it throws. */
    void write(RowBatch rows) throws IOException {
        if (spooled == null) {
            drainedWriter().write(rows);
        } else {
            spooled.add(layout.rowsOf(rows));
        }
        records += rows.size();
    }

    private void stream(byte[] row) throws IOException {
        drainedWriter().write(row);
    }

    private FileLayout.RowWriter drainedWriter() throws IOException {
        if (buffer.size() >= BUFFER_BYTES) {
            buffer.drainTo(staged::write);
        }
        return writer();
    }

    /** Writes the buffered rows, and releases their memory. */
    void releaseBuffer() throws IOException {
        if (spooled == null) {
            buffer.releaseTo(staged::write);
        } else {
            spooled.releaseBuffer();
        }
    }

    /** Writes the file's end, and waits for the store. Call {@link #releaseBuffer} first if other threads complete files of the same spool. */
    Manifest.Move complete() throws IOException {
        if (!isEnded) {
            if (spooled != null) {
                spooled.drainTo(this::stream);
            }
            writer().finish();
            closeContents();
            isEnded = true;
        }
        if (move == null) {
            buffer.releaseTo(staged::write);
            move = staged.complete();
        }
        return move;
    }

    void abandon() throws IOException {
        closeContents();
        staged.abandon();
    }

    private void closeContents() throws IOException {
        try (OutputStream ended = contents) {
            contents = null;
            writer = null;
        }
    }
}
