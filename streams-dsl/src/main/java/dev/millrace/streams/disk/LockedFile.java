package dev.millrace.streams.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A small file that one process at a time can lock.
 *
 * <p>POSIX releases a process's locks on a file as soon as the process closes any descriptor of that file. Therefore a JVM
 * opens each file once, reads and writes it through that channel only, and closes the channel only to release the lock. Any
 * thread.
 */
final class LockedFile implements AutoCloseable {

    /** Open channels by file; guarded by the class. */
    private static final Map<Path, FileChannel> OPEN = new HashMap<>();

    private final Path file;
    private final FileChannel channel;

    private LockedFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Locks the file, and creates it if necessary. Returns null if another holder has the lock. */
    static @Nullable LockedFile tryLock(Path file) throws IOException {
        Path known = file.toAbsolutePath().normalize();
        synchronized (LockedFile.class) {
            FileChannel channel = OPEN.get(known);
            if (channel == null) {
                channel = FileChannel.open(
                        known, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                OPEN.put(known, channel);
            }
            try {
                FileLock lock = channel.tryLock();
                if (lock != null) {
                    return new LockedFile(known, channel);
                }
            } catch (OverlappingFileLockException heldByThisJvm) {
                // The channel stays open: closing it would release the holder's lock.
                return null;
            }
            close(known, channel);
            return null;
        }
    }

    String read() throws IOException {
        channel.position(0);
        // The channel stays open: closing it would release the lock.
        return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
    }

    void write(String text) throws IOException {
        channel.truncate(0);
        channel.position(0);
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        synchronized (LockedFile.class) {
            close(file, channel);
        }
    }

    private static void close(Path file, FileChannel channel) throws IOException {
        OPEN.remove(file, channel);
        channel.close();
    }
}
