package dev.millrace.broker.log.file;

import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A file on a real disk. It needs a descriptor only during a call, and opens a new one if the {@link DescriptorCache} has
 * closed the last. With an open descriptor, a call takes no lock and allocates nothing.
 */
final class ChannelFile implements DiskFile {
    private final FileTable table;

    // Changed under the table's lock for the path.
    private volatile String path;
    private volatile @Nullable Descriptor descriptor;
    private boolean unlinked;
    private @Nullable IOException pinFailure;

    /** Some file systems, such as NFS, report a failed write when a descriptor is closed. */
    private volatile @Nullable IOException closeFailure;

    ChannelFile(FileTable table, String path) {
        this.table = table;
        this.path = path;
    }

    @Override
    public String description() {
        return table.resolve(path).toString();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        Descriptor open = retain();
        try {
            int total = 0;
            while (target.hasRemaining()) {
                int read = open.channel().read(target, position + total);
                if (read < 0) {
                    break;
                }
                total += read;
            }
            return total;
        } finally {
            open.release();
        }
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        Descriptor open = retain();
        try {
            for (long at = position; source.hasRemaining(); ) {
                at += open.channel().write(source, at);
            }
        } catch (IOException e) {
            throw orFull(table.resolve(path), e);
        } finally {
            open.release();
        }
    }

    /** Returns a {@link DiskFullException} if the disk is full, and the original exception otherwise. */
    static IOException orFull(Path path, IOException e) {
        return isFull(e) ? new DiskFullException("no room to write " + path + ": " + e.getMessage(), e) : e;
    }

    /** Java has no exception type for ENOSPC and EDQUOT, only the text of strerror. The JVM does not translate it. */
    private static boolean isFull(IOException e) {
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        return message.contains("no space left") || message.contains("quota exceeded");
    }

    @Override
    public long size() throws IOException {
        Descriptor open = retain();
        try {
            return open.channel().size();
        } finally {
            open.release();
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        Descriptor open = retain();
        try {
            open.channel().truncate(size);
        } finally {
            open.release();
        }
    }

    /** Covers the writes through earlier descriptors too: the kernel keeps dirty pages and their errors with the file. */
    @Override
    public void force() throws IOException {
        Descriptor open = retain();
        try {
            // Calls fdatasync, which includes the size of a grown file but not its timestamps.
            open.channel().force(false);
        } finally {
            open.release();
        }
        ensureNoCloseFailed();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        Descriptor open = retain();
        try {
            return open.channel().transferTo(position, count, target);
        } finally {
            open.release();
        }
    }

    @Override
    public void close() throws IOException {
        table.close(this);
        ensureNoCloseFailed();
    }

    private void ensureNoCloseFailed() throws IOException {
        IOException cause = closeFailure;
        if (cause != null) {
            throw new IOException("writes to " + description() + " may be lost: " + cause.getMessage(), cause);
        }
    }

    private Descriptor retain() throws IOException {
        Descriptor open = retainIfOpen();
        return open != null ? open : table.reopen(this);
    }

    @Nullable
    Descriptor retainIfOpen() {
        Descriptor last = descriptor;
        return last != null && last.retain() ? last : null;
    }

    void onCloseFailed(IOException cause) {
        closeFailure = cause;
    }

    /** Returns the current path, relative to the disk. */
    String path() {
        return path;
    }

    // ---- Under the table's lock

    void ensureReopenable() throws IOException {
        if (descriptor == null) {
            throw new ClosedChannelException();
        }
        if (unlinked) {
            throw new IOException(
                    description() + " is deleted, and could not be kept open for its readers",
                    new ClosedChannelException().initCause(pinFailure));
        }
    }

    void onOpened(Descriptor opened) {
        descriptor = opened;
    }

    void onRenamed(String newPath) {
        path = newPath;
    }

    /** @param failure null if the descriptor is pinned */
    void onUnlinked(@Nullable IOException failure) {
        unlinked = true;
        pinFailure = failure;
    }

    /** Returns the last descriptor; null if the file was closed before. */
    @Nullable
    Descriptor onClosed() {
        Descriptor last = descriptor;
        descriptor = null;
        return last;
    }
}
