package dev.millrace.streams.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.DirectSlice;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes a file for RocksDB to ingest. Keys must come in their order. */
final class SortedFile implements AutoCloseable {

    private static final int ARGUMENT_BYTES_INITIAL = 1024;

    private final Path path;
    private final EnvOptions environment = new EnvOptions();
    private final SstFileWriter writer;
    private final Argument key = new Argument();
    private final Argument value = new Argument();

    SortedFile(Path path, Options options) throws RocksDBException {
        this.path = path;
        this.writer = new SstFileWriter(environment, options);
        try {
            writer.open(path.toString());
        } catch (RocksDBException e) {
            close();
            throw e;
        }
    }

    /** Adds a value, or with null a deletion. */
    void add(byte[] keyBytes, byte @Nullable [] valueBytes) throws RocksDBException {
        if (valueBytes == null) {
            writer.delete(key.of(keyBytes));
        } else {
            writer.put(key.of(keyBytes), value.of(valueBytes));
        }
    }

    /** Syncs the file. */
    void finish() throws RocksDBException, IOException {
        writer.finish();
        // The writer has dropped the file from the page cache, and the first look-up in each block would wait for the
        // disk.
        try (InputStream written = Files.newInputStream(path)) {
            written.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public void close() {
        writer.close();
        environment.close();
        key.slice.close();
        value.slice.close();
    }

    /** Passes bytes in one reused slice. Passing an array or a buffer through JNI takes as long as writing a small row. */
    private static final class Argument {
        private ByteBuffer buffer = ByteBuffer.allocateDirect(ARGUMENT_BYTES_INITIAL);
        private DirectSlice slice = new DirectSlice(buffer, 0);
        private int length;

        DirectSlice of(byte[] bytes) {
            if (bytes.length > buffer.capacity()) {
                slice.close();
                buffer = ByteBuffer.allocateDirect(Math.max(bytes.length, 2 * buffer.capacity()));
                slice = new DirectSlice(buffer, length);
            }
            if (bytes.length != length) {
                length = bytes.length;
                slice.setLength(length);
            }
            buffer.put(0, bytes);
            return slice;
        }
    }
}
