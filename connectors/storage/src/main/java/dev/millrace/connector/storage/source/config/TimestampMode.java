package dev.millrace.connector.storage.source.config;

/** Where a record's time comes from. */
public enum TimestampMode {
    FIELD,
    /** The last change of the file. */
    FILE_TIME,
    /** The producer sets the time. */
    PROCESS_TIME
}
