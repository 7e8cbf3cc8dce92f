package dev.millrace.connector.csv.sink;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** A file that is being written under its temporary name. */
final class OutputFile {

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int COMPRESSOR_BUFFER_BYTES = 8 * 1024;

    private final Manifest.Move move;
    private final int columnCount;
    private final long createdMs;
    private final FileChannel channel;
    private final FileBuffer buffer = new FileBuffer();
    private final OutputStream contents;
    private long records;
    private boolean isEnded;
    private boolean isDurable;
    private @Nullable FlushException flushFailure;

    /**
     * @param move the temporary and the final name
     * @param columnCount the number of columns in the header
     */
    OutputFile(Manifest.Move move, int columnCount, long createdMs, FileChannel channel, boolean compresses)
            throws IOException {
        this.move = move;
        this.columnCount = columnCount;
        this.createdMs = createdMs;
        this.channel = channel;
        this.contents = compresses ? new GZIPOutputStream(buffer, COMPRESSOR_BUFFER_BYTES) : buffer;
    }

    Manifest.Move move() {
        return move;
    }

    int columnCount() {
        return columnCount;
    }

    long createdMs() {
        return createdMs;
    }

    long records() {
        return records;
    }

    /** Returns the file's size; of a compressed file, the size of what the compressor has returned. */
    long size() {
        return buffer.total();
    }

    void writeHeader(byte[] header) throws IOException {
        contents.write(header);
    }

    /**
     * Adds a row.
     *
     * @throws IOException when the disk takes no more; the row is not added then, and the call can be repeated
     */
    void write(byte[] row) throws IOException {
        if (buffer.size() >= BUFFER_BYTES) {
            buffer.drainTo(channel);
        }
        contents.write(row);
        records++;
    }

    /** Writes the buffered rows, and releases their memory. Can be repeated after a failure. */
    void releaseBuffer() throws IOException {
        buffer.releaseTo(channel);
    }

    /**
     * Writes the file's end and waits for the disk. Can be repeated after a failure.
     *
     * @throws FlushException when the disk may have lost a part of the file; then no repetition helps
     */
    void complete() throws IOException {
        if (isDurable) {
            return;
        }
        if (!isEnded) {
            contents.close();
            isEnded = true;
        }
        buffer.drainTo(channel);
        flush();
        isDurable = true;
        channel.close();
    }

    private void flush() throws FlushException {
        // The system reports a lost write once. A second flush would succeed without it.
        if (flushFailure == null) {
            try {
                channel.force(true);
            } catch (IOException e) {
                flushFailure = new FlushException(move.target(), e);
            }
        }
        if (flushFailure != null) {
            throw flushFailure;
        }
    }

    /** Closes a file that is given up. */
    void abandon() throws IOException {
        channel.close();
    }
}
