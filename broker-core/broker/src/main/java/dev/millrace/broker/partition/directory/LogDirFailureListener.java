package dev.millrace.broker.partition.directory;

import java.util.List;

/** Receives failures of log directories. Any thread. */
public interface LogDirFailureListener {

    /**
     * Called when a directory goes offline.
     *
     * @param online the remaining directories
     */
    void onFailure(String logDir, List<String> online);

    /** Does nothing. */
    LogDirFailureListener NONE = (logDir, online) -> {};
}
