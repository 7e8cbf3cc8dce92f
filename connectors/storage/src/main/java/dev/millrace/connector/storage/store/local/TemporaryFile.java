package dev.millrace.connector.storage.store.local;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.StagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file that is being written under its temporary name. */
final class TemporaryFile implements StagedFile {

    private final Manifest.Move move;
    private final Path path;
    private final FileOpener opener;
    private @Nullable FileChannel channel;
    private @Nullable FlushException flushFailure;

    TemporaryFile(Manifest.Move move, Path path, FileOpener opener) {
        this.move = move;
        this.path = path;
        this.opener = opener;
    }

    @Override
    public void open() throws IOException {
        if (channel == null) {
            channel = opener.open(path);
        }
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        Objects.requireNonNull(channel).write(bytes);
    }

    /** @throws FlushException when the disk may have lost a part of the file; then no repetition helps */
    @Override
    public Manifest.Move complete() throws IOException {
        FileChannel file = Objects.requireNonNull(channel);
        flush(file);
        file.close();
        return move;
    }

    private void flush(FileChannel file) throws FlushException {
        // The system reports a lost write once. A second flush would succeed without it.
        if (flushFailure == null) {
            try {
                file.force(true);
            } catch (IOException e) {
                flushFailure = new FlushException(move.target(), e);
            }
        }
        if (flushFailure != null) {
            throw flushFailure;
        }
    }

    @Override
    public void abandon() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
