package dev.millrace.connector.jdbc.source.table;

/** The later rows of a table that the mode {@code auto} finds. */
public enum Following {
    /** New and changed rows. */
    BY_CURSOR,
    /** New rows with a higher primary key. */
    BY_KEY,
    NOT_AT_ALL
}
