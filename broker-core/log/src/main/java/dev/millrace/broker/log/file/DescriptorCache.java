package dev.millrace.broker.log.file;

import dev.millrace.broker.log.disk.TooManyOpenFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the number of open files. To open another one, it closes a descriptor that is idle and was not used lately (the
 * clock algorithm). The bound is exceeded only by descriptors within a system call, at most one for each thread. Using
 * a descriptor does not involve this class, and its lock is never held during I/O. Any thread.
 */
final class DescriptorCache {
    /** Shared by all disks, because the limit belongs to the process. */
    static final DescriptorCache OF_PROCESS = new DescriptorCache(DescriptorLimit.OF_PROCESS.logFiles());

    /** A call that needs a new descriptor. */
    interface Opening<T> {
        T open() throws IOException;
    }

    private final int capacity;

    /** In the order of the clock's hand. */
    private final Set<Descriptor> reopenable = new LinkedHashSet<>();

    /** Descriptors of deleted files, the oldest first. Closing one ends its readers. */
    private final Set<Descriptor> pinned = new LinkedHashSet<>();

    DescriptorCache(int capacity) {
        this.capacity = capacity;
    }

    /** Opens a file. The caller must release the descriptor. */
    Descriptor open(ChannelFile file, Opening<FileChannel> opening) throws IOException {
        boolean evicted = true;
        while (evicted && size() >= capacity) {
            evicted = evict();
        }
        Descriptor opened = new Descriptor(file, withRoom(opening));
        synchronized (this) {
            reopenable.add(opened);
        }
        return opened;
    }

    /** Runs the call. While other parts of the process have used up the limit, closes files and tries again. */
    <T> T withRoom(Opening<T> opening) throws IOException {
        while (true) {
            try {
                return opening.open();
            } catch (IOException e) {
                if (!TooManyOpenFiles.isReportedBy(e) || !evict()) {
                    throw e;
                }
            }
        }
    }

    /** Keeps a descriptor open, as long as such descriptors take at most half of the capacity. */
    synchronized void pin(Descriptor descriptor) {
        if (reopenable.remove(descriptor)) {
            pinned.add(descriptor);
        }
    }

    /** Closes a descriptor once its calls have returned. Does nothing if it was evicted. */
    void remove(Descriptor descriptor) {
        boolean cached;
        synchronized (this) {
            cached = reopenable.remove(descriptor) || pinned.remove(descriptor);
        }
        if (cached) {
            descriptor.release();
        }
    }

    synchronized int size() {
        return reopenable.size() + pinned.size();
    }

    /** Returns false if no descriptor can be closed. */
    private boolean evict() {
        Descriptor victim = claimVictim();
        if (victim != null) {
            victim.close();
        }
        return victim != null;
    }

    private synchronized @Nullable Descriptor claimVictim() {
        if (pinned.size() > capacity / 2) {
            for (Descriptor oldest : pinned) {
                if (oldest.claimIfIdle()) {
                    pinned.remove(oldest);
                    return oldest;
                }
            }
        }
        // The first round spares the descriptors that were used.
        int round = reopenable.size();
        for (int step = 0; step < 2 * round; step++) {
            Descriptor next = reopenable.iterator().next();
            reopenable.remove(next);
            if ((!next.clearUsed() || step >= round) && next.claimIfIdle()) {
                return next;
            }
            reopenable.add(next);
        }
        return null;
    }
}
