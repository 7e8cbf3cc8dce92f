package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.StagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A file whose rows wait in a spool. It has no descriptor, compressor or upload until it is completed. */
final class SpooledFile implements OutputFile {

    private static final int CHUNK_BYTES = 256 << 10;

    private final StagedFile staged;
    private final FileLayout layout;
    private final Compression compression;
    private final Spool spool;
    /** Each row follows its length. */
    private final FileBuffer buffer = new FileBuffer();

    private final Queue<Spool.Chunk> chunks = new ArrayDeque<>();
    private long records;
    private long size;
    private @Nullable StreamedFile file;
    /** The position in the first chunk up to which the file has the rows. */
    private int copied;

    private Manifest.@Nullable Move move;

    SpooledFile(StagedFile staged, FileLayout layout, Compression compression, Spool spool) {
        this.staged = staged;
        this.layout = layout;
        this.compression = compression;
        this.spool = spool;
    }

    @Override
    public FileLayout layout() {
        return layout;
    }

    @Override
    public long records() {
        return records;
    }

    /** Returns the size of the rows before any compression. */
    @Override
    public long size() {
        return size;
    }

    @Override
    public void write(byte[] row) throws IOException {
        if (buffer.size() >= CHUNK_BYTES) {
            releaseBuffer();
        }
        buffer.write(ByteBuffer.allocate(Integer.BYTES).putInt(row.length).array());
        buffer.write(row);
        records++;
        size += row.length;
    }

    @Override
    public void releaseBuffer() throws IOException {
        buffer.releaseTo(bytes -> chunks.add(spool.append(bytes)));
    }

    /** Call {@link #releaseBuffer} first if other threads complete files of the same spool. */
    @Override
    public Manifest.Move complete() throws IOException {
        if (move != null) {
            return move;
        }
        releaseBuffer();
        if (file == null) {
            file = new StreamedFile(staged, layout, compression);
        }
        for (; !chunks.isEmpty(); chunks.remove()) {
            copy(spool.read(chunks.element()), file);
        }
        move = file.complete();
        file = null;
        return move;
    }

    private void copy(ByteBuffer rows, StreamedFile into) throws IOException {
        for (rows.position(copied); rows.hasRemaining(); copied = rows.position()) {
            byte[] row = new byte[rows.getInt()];
            rows.get(row);
            into.write(row);
        }
        copied = 0;
    }

    @Override
    public void abandon() throws IOException {
        if (file == null) {
            staged.abandon();
        } else {
            file.abandon();
        }
    }
}
