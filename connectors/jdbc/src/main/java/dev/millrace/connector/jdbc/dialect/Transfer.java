package dev.millrace.connector.jdbc.dialect;

/** The ways in which a driver brings rows onto the heap. */
public enum Transfer {
    /** The database runs in this process, and the driver copies a value when it is read. */
    IN_PROCESS,
    /** The server sends all rows, and the driver takes them from the socket one by one. */
    STREAM,
    /** Each batch of rows costs a round trip. */
    BATCHES,
    /** The same, and the database has a {@link SourceDialect#countdown} to put empty rows before a wide one. */
    PADDED_BATCHES
}
