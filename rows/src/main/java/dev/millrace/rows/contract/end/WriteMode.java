package dev.millrace.rows.contract.end;

/** The effect of a record on the rows that a sink's target has already. */
public enum WriteMode {
    /** Each record is added. */
    APPEND,
    /** The record's key identifies its row, but a second record with that key may fail. */
    INSERT,
    /** A record replaces the row with its key, so it may come twice, or be left out for a later one. */
    UPSERT,
    /** The entry's {@code config} decides how rows are identified, so the sink needs all records in one order. */
    CUSTOM
}
