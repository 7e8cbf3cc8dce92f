package dev.millrace.connector.storage.source.config;

/** What happens to a file once all its rows are committed. */
enum CleanupPolicy {
    NONE,
    DELETE,
    MOVE,
    /** To a folder for the day of the file's last change. */
    MOVEBYDATE
}
