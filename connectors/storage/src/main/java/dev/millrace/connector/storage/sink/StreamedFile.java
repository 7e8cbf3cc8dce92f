package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.StagedFile;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** A file that goes to the store as its rows arrive. */
final class StreamedFile implements OutputFile {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final StagedFile staged;
    private final FileLayout layout;
    private final FileBuffer buffer = new FileBuffer();
    private final OutputStream contents;
    private final FileLayout.RowWriter writer;
    private long records;
    private boolean isEnded;
    private Manifest.@Nullable Move move;

    StreamedFile(StagedFile staged, FileLayout layout, Compression compression) throws IOException {
        staged.open();
        this.staged = staged;
        this.layout = layout;
        this.contents = compression.compress(buffer);
        this.writer = layout.open(contents);
    }

    @Override
    public FileLayout layout() {
        return layout;
    }

    @Override
    public long records() {
        return records;
    }

    /** Leaves out the bytes that a compressor holds back. */
    @Override
    public long size() {
        return buffer.total() + writer.pendingBytes();
    }

    @Override
    public void write(byte[] row) throws IOException {
        if (buffer.size() >= BUFFER_BYTES) {
            buffer.drainTo(staged::write);
        }
        writer.write(row);
        records++;
    }

    @Override
    public void releaseBuffer() throws IOException {
        buffer.releaseTo(staged::write);
    }

    @Override
    public Manifest.Move complete() throws IOException {
        if (!isEnded) {
            writer.finish();
            contents.close();
            isEnded = true;
        }
        if (move == null) {
            releaseBuffer();
            move = staged.complete();
        }
        return move;
    }

    @Override
    public void abandon() throws IOException {
        contents.close();
        staged.abandon();
    }
}
