package dev.millrace.broker.log;

import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.recovery.CleanShutdown;
import dev.millrace.broker.log.segment.Segment;
import dev.millrace.broker.log.segment.Segments;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a log, and deletes it if requested. Loop only. */
final class LogClosing {
    private static final Logger LOG = LoggerFactory.getLogger(LogClosing.class);

    /** Up to this size, a recovery costs about as much as reading the files of a clean shutdown. */
    private static final long SMALL_BYTES_MAX = 64 << 10;

    private final LogState log;
    private final RecoveryPoint recoveryPoint;

    LogClosing(LogState log, RecoveryPoint recoveryPoint) {
        this.log = log;
        this.recoveryPoint = recoveryPoint;
    }

    /** See {@link PartitionLog#close(boolean)}. */
    void close(boolean hurried) throws IOException {
        log.sealedLock.lock();
        try {
            if (!log.closed) {
                log.closed = true;
                log.retiredFiles.close();
                closeFiles(hurried);
            }
        } finally {
            log.sealedLock.unlock();
        }
    }

    /** See {@link PartitionLog#abandon}. */
    void abandon() {
        log.sealedLock.lock();
        try {
            if (!log.closed) {
                log.closed = true;
                log.retiredFiles.close();
                closeSegments();
            }
        } finally {
            log.sealedLock.unlock();
        }
    }

    private void closeFiles(boolean hurried) throws IOException {
        try {
            if (log.hasFailed() || log.hasCleanShutdownMark()) {
                return;
            }
            if (hurried && log.segments.bytesFrom(0) <= SMALL_BYTES_MAX) {
                recoveryPoint.flush();
            } else {
                closeCleanly();
            }
        } finally {
            closeSegments();
        }
    }

    /**
     * Forces only the records, and the checkpoint if the recovery point has moved far, so that a broker with many
     * partitions stops quickly. Damage to other files by a power failure is detected when they are read, and the files
     * are rebuilt.
     */
    private void closeCleanly() throws IOException {
        Segment active = log.segments.active();
        active.seal();
        recoveryPoint.flush();
        active.forceLargeIndexes();
        log.snapshots.write(log.logEndOffset, log.producers.all());
        log.epochs.store(false);
        recoveryPoint.onClosing();
        new CleanShutdown(
                        log.logEndOffset,
                        active.baseOffset(),
                        active.sizeInBytes(),
                        log.segments.bytesFrom(0),
                        log.epochs.checksum())
                .write(log.disk, log.directory);
    }

    private void closeSegments() {
        Segments now = log.segments;
        for (int i = 0; i < now.size(); i++) {
            now.get(i).close();
        }
    }

    /** See {@link PartitionLog#delete}. */
    void delete(Executor remover) throws IOException {
        String deleted;
        log.sealedLock.lock();
        try {
            log.closed = true;
            log.retiredFiles.close();
            closeSegments();
            deleted = unusedDeletedName();
            log.disk.rename(log.directory, deleted);
        } finally {
            log.sealedLock.unlock();
        }
        // The removal may run much later. It must not keep the rest of the log in memory until then.
        Disk disk = log.disk;
        String parent = log.parent();
        Runnable removal = () -> remove(disk, parent, deleted);
        try {
            remover.execute(removal);
        } catch (RejectedExecutionException busy) {
            removal.run();
        }
    }

    private static void remove(Disk disk, String parent, String deleted) {
        try {
            disk.syncDirectory(parent);
            for (Disk.Entry entry : disk.list(deleted)) {
                disk.delete(deleted + '/' + entry.name());
            }
            disk.delete(deleted);
        } catch (IOException e) {
            LOG.error(
                    "Cannot delete the directory of a deleted log: directory={} action=retry at the next start error={}",
                    disk.describe(deleted),
                    e.toString());
        }
    }

    private String unusedDeletedName() throws IOException {
        int n = 0;
        while (log.disk.exists(log.directory + '.' + n + LogFileNames.DELETED_DIRECTORY)) {
            n++;
        }
        return log.directory + '.' + n + LogFileNames.DELETED_DIRECTORY;
    }
}
