package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.log.disk.LogCorruptException;
import dev.millrace.broker.log.disk.TooManyOpenFiles;
import java.io.IOException;

/** Classifies a storage error by the part that must be taken out of service. */
public enum StorageFault {
    /** The disk is full: nothing is taken out of service. */
    DISK_FULL,

    /** Only this log, or the process, is at fault: the log is reopened. */
    LOG,

    /**
     * The log directory has failed: all its partitions go offline until an operator repairs it, as in Kafka (KIP-112).
     */
    DIRECTORY;

    public static StorageFault of(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof DiskFullException) {
                return DISK_FULL;
            }
            if (!(cause instanceof IOException)
                    || cause instanceof LogCorruptException
                    || isClosedChannel(cause)
                    || TooManyOpenFiles.isReportedBy(cause)) {
                return LOG;
            }
        }
        return DIRECTORY;
    }

    /**
     * Compares names, because channels are hidden behind the disk port. This process closed the file or interrupted its
     * user.
     */
    private static boolean isClosedChannel(Throwable cause) {
        return cause.getClass().getName().startsWith("java.nio.channels.Closed");
    }
}
