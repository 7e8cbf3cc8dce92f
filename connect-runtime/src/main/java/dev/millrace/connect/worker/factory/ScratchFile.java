package dev.millrace.connect.worker.factory;

import dev.millrace.connect.mirror.Scratch;
import dev.millrace.connect.worker.job.JobSettings;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** A file without a name where the system allows that, so that a kill leaves nothing behind. */
public sealed class ScratchFile implements Scratch permits KeptScratchFile {

    private static final int ZEROS_BYTES_MAX = 64 << 10;

    private final Path folder;
    private @Nullable FileChannel file;

    public ScratchFile(Path folder) {
        this.folder = folder;
    }

    @Override
    public long append(byte[] block) {
        try {
            FileChannel file = open();
            long position = file.position();
            ByteBuffer[] parts = {ByteBuffer.allocate(Integer.BYTES).putInt(0, block.length), ByteBuffer.wrap(block)};
            while (parts[0].hasRemaining() || parts[1].hasRemaining()) {
                file.write(parts);
            }
            return position;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    FileChannel open() throws IOException {
        if (file == null) {
            file = create();
        }
        return file;
    }

    FileChannel create() throws IOException {
        return FileChannel.open(
                Files.createTempFile(Files.createDirectories(folder), ".", ".rows"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Writes the zeros, so that a full disk shows here. */
    @Override
    public LongBuffer map(int count) {
        try {
            long start = open().position();
            long bytes = (long) count * Long.BYTES;
            for (ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(bytes, ZEROS_BYTES_MAX));
                    open().position() < start + bytes; ) {
                open().write(zeros.clear());
            }
            return open().map(FileChannel.MapMode.READ_WRITE, start, bytes).asLongBuffer();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public byte[] read(long position) {
        try {
            return read(position + Integer.BYTES, read(position, Integer.BYTES).getInt(0))
                    .array();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private ByteBuffer read(long position, int length) throws IOException {
        if (length < 0 || position + length > Objects.requireNonNull(file).size()) {
            throw new EOFException("the file is incomplete");
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (Objects.requireNonNull(file).read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("the file is incomplete");
            }
        }
        return bytes;
    }

    @Override
    public void close() {
        try (FileChannel open = file) {
            file = null;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    ConnectException failure(IOException cause) {
        return new ConnectException(
                "Rows can't be kept in " + folder + " (" + cause + "); make room there, or change "
                        + JobSettings.STATE_DIR,
                cause);
    }
}
