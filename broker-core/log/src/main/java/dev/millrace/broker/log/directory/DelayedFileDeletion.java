package dev.millrace.broker.log.directory;

import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Deletes the files of removed segments after file.delete.delay.ms. The loop only renames them; the disk pool deletes
 * them later. The next start deletes any that are left. Any thread.
 */
public final class DelayedFileDeletion {
    private record Due(String path, long deleteAtMs) {}

    private final Disk disk;
    private final Deque<String> fresh = new ArrayDeque<>(0);
    private final Deque<Due> due = new ArrayDeque<>(0);
    private boolean closed;

    public DelayedFileDeletion(Disk disk) {
        this.disk = disk;
    }

    /** Renames a file to delete it later. Does nothing if there is no such file. */
    public synchronized void retire(String path) throws IOException {
        if (disk.exists(path)) {
            String retired = path + LogFileNames.DELETED;
            disk.rename(path, retired);
            fresh.add(retired);
        }
    }

    /**
     * Deletes the files whose delay has passed. The delay of newly renamed files starts now.
     *
     * @return when the next file is due; Long.MAX_VALUE if there is none
     */
    public synchronized long deleteDue(long nowMs, long delayMs) throws IOException {
        if (closed) {
            return Long.MAX_VALUE;
        }
        while (!fresh.isEmpty()) {
            due.add(new Due(fresh.remove(), nowMs + delayMs));
        }
        while (!due.isEmpty() && due.getFirst().deleteAtMs <= nowMs) {
            disk.delete(due.getFirst().path);
            due.removeFirst();
        }
        return due.isEmpty() ? Long.MAX_VALUE : due.getFirst().deleteAtMs;
    }

    /** Stops further deletions, because the directory may be deleted or belong to another log. */
    public synchronized void close() {
        closed = true;
    }
}
