package dev.millrace.broker.partition.directory;

import java.io.IOException;

/**
 * Thrown when the partition is, or may be, in a log directory that has failed. Opening it is not retried until the
 * broker restarts.
 */
final class LogDirOfflineException extends IOException {
    private static final long serialVersionUID = 1L;

    LogDirOfflineException(String message) {
        super(message);
    }
}
