package dev.millrace.connector.storage.source.config;

/** The handling of malformed rows. */
public enum MalformedRows {
    /** The task fails and names the row. */
    FAIL,
    /** The row is skipped and counted in the log. */
    SKIP,
    /** The row goes to a separate topic, in its order among the others. */
    DEAD_LETTER
}
