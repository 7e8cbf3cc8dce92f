package dev.millrace.connector.storage.store.local;

import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.OutputStore;
import dev.millrace.connector.storage.store.PartitionStore;
import dev.millrace.connector.storage.store.StoreException;
import dev.millrace.rows.contract.problem.Code;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** A sink's folder on a disk. */
public record LocalOutput(Path output, FileOpener opener) implements OutputStore {

    /** Below this, even a small file fails. */
    private static final long ROOM_MIN_BYTES = 64 * 1024;

    @Override
    public Location folder() {
        return new LocalFile(output);
    }

    @Override
    public void check() throws StoreException {
        Path existing = output;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing)) {
            throw new StoreException(existing + " is no folder", null);
        }
        if (!Files.isWritable(existing)) {
            throw new StoreException("user " + System.getProperty("user.name") + " may not write to " + existing, null);
        }
    }

    @Override
    public void create() throws IOException {
        Folders.create(output);
    }

    @Override
    public boolean exists(String name) {
        return Files.exists(output.resolve(name));
    }

    /** Java writes names in the charset of the locale, except on Windows. */
    @Override
    public boolean takesUnicodeNames() {
        return "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding")) || File.separatorChar == '\\';
    }

    @Override
    public PartitionStore partition(String manifest, String connector, TopicPartition partition) {
        return new LocalPartition(output, output.resolve(manifest), connector, partition, opener);
    }

    @Override
    public Path scratchFolder() {
        return output;
    }

    @Override
    public long stagingBytes() {
        return 0;
    }

    @Override
    public long fileBytesMax() {
        return Long.MAX_VALUE;
    }

    @Override
    public <T> void forEach(Collection<T> items, OutputStore.Action<T> action) throws IOException {
        for (T item : items) {
            action.run(item);
        }
    }

    @Override
    public ConnectException explain(IOException failure) {
        if (isTransient(failure)) {
            return new RetriableException(
                    "no room on the disk of " + output + ": writing goes on when there is some", failure);
        }
        if (failure instanceof AccessDeniedException denied) {
            return Code.ACCESS_DENIED
                    .of(
                            "user {} may not write to {}: grant it the right, or change {output.path}",
                            System.getProperty("user.name"),
                            denied.getFile())
                    .toException(failure);
        }
        return new ConnectException("can't write to " + output + ": " + failure, failure);
    }

    /** A full disk is worth waiting for; the rest needs a person. */
    @Override
    public boolean isTransient(IOException failure) {
        if (failure instanceof FlushException) {
            return false;
        }
        // The texts of Linux, macOS and Windows. In other languages, the free space tells.
        String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return message.contains("no space left")
                || message.contains("quota exceeded")
                || message.contains("not enough space")
                || freeBytes() < ROOM_MIN_BYTES;
    }

    private long freeBytes() {
        try {
            return Files.getFileStore(output).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE; // The folder is missing, which is the problem to explain.
        }
    }
}
