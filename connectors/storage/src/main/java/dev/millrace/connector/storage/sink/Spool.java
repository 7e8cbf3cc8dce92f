package dev.millrace.connector.storage.sink;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Holds the rows of many files in one local file, which the system deletes also after a crash. Any thread may read. */
final class Spool {

    private static final int CHUNK_ENTRY_BYTES = 32;
    private static final int CHUNK_BYTES = 256 << 10;

    private record Chunk(long position, int length) {}

    private final Path folder;
    private @Nullable FileChannel file;
    private long size;
    private long chunks;

    Spool(Path folder) {
        this.folder = folder;
    }

    /** Opens a file that has no name while it is in use, where the system allows that. */
    static FileChannel newScratchFile(Path folder) throws IOException {
        return FileChannel.open(
                Files.createTempFile(folder, ".", ".rows"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Adds all bytes or none. */
    private Chunk append(ByteBuffer bytes) throws IOException {
        if (file == null) {
            file = newScratchFile(folder);
        }
        ByteBuffer rest = bytes.slice();
        while (rest.hasRemaining()) {
            file.write(rest, size + rest.position());
        }
        var chunk = new Chunk(size, bytes.remaining());

        size += chunk.length();
        chunks++;
        return chunk;
    }

    private ByteBuffer read(Chunk chunk) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(chunk.length());
        while (bytes.hasRemaining()) {
            if (Objects.requireNonNull(file).read(bytes, chunk.position() + bytes.position()) < 0) {
                throw new EOFException("the rows in " + folder + " are incomplete");
            }
        }
        return bytes.flip();
    }

    long size() {
        return size;
    }

    /** Estimates the memory of all chunks' entries. */
    long heldBytes() {
        return chunks * CHUNK_ENTRY_BYTES;
    }

    void clear() throws IOException {
        try (FileChannel full = file) {
            file = null;
            size = 0;
            chunks = 0;
        }
    }

    /** The rows of one file. Each follows its length. */
    final class Rows {

        private final Queue<Chunk> stored = new ArrayDeque<>();
        private ByteArrayOutputStream buffer = new ByteArrayOutputStream(0);
        private long bytes;

        /** The position in the first chunk up to which the rows are drained. */
        private int drained;

        /** Adds rows, or none if it throws. */
        void add(List<byte[]> rows) throws IOException {
            if (buffer.size() >= CHUNK_BYTES) {
                releaseBuffer();
            }
            for (byte[] row : rows) {
                buffer.write(
                        ByteBuffer.allocate(Integer.BYTES).putInt(row.length).array());
                buffer.write(row);
                bytes += row.length;
            }
        }

        long bytes() {
            return bytes;
        }

        void releaseBuffer() throws IOException {
            if (buffer.size() > 0) {
                stored.add(append(ByteBuffer.wrap(buffer.toByteArray())));
                buffer = new ByteArrayOutputStream(0);
            }
        }

        /** Passes all rows on. After a failure, another call continues at the same row. */
        void drainTo(FileLayout.RowWriter target) throws IOException {
            releaseBuffer();
            for (; !stored.isEmpty(); stored.remove()) {
                ByteBuffer rows = read(stored.element());
                for (rows.position(drained); rows.hasRemaining(); drained = rows.position()) {
                    byte[] row = new byte[rows.getInt()];
                    rows.get(row);
                    target.write(row);
                }
                drained = 0;
            }
        }
    }
}
