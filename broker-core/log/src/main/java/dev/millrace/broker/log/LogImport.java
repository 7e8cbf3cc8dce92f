package dev.millrace.broker.log;

import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.recovery.Checkpoint;
import dev.millrace.broker.log.recovery.CleanShutdown;
import dev.millrace.broker.log.recovery.SegmentGaps;
import java.io.IOException;

/** Prepares a log that Apache Kafka has written last. Blocks on the disk. */
public final class LogImport {
    private LogImport() {}

    /** Replaces the files that an earlier run of Millrace may have left, which Kafka does not update. Idempotent. */
    public static void prepare(Disk disk, String directory, long logStartOffset, long recoveryPoint)
            throws IOException {
        long firstSegment = disk.list(directory).stream()
                .flatMapToLong(entry -> LogFileNames.offsetIn(entry.name(), LogFileNames.LOG).stream())
                .min()
                .orElse(0);
        CleanShutdown.remove(disk, directory);
        disk.delete(directory + '/' + LogFileNames.CLEANER_CHECKPOINT);
        disk.delete(directory + '/' + LogFileNames.TRUNCATION);
        new Checkpoint(Math.max(firstSegment, logStartOffset), recoveryPoint).write(disk, directory);
        SegmentGaps.allowUpToLogEnd(disk, directory);
    }
}
