package dev.millrace.connector.jdbc.sink.row;

/**
 * Signals that a table must be altered for a record, and that earlier records may not fit the altered table. The table is not altered yet: the caller decides
 * when to call {@link #alter}, for example after it has written the earlier records.
 */
public final class AlterationException extends RuntimeException {

    /** How the change affects the table and the rows that it already has. */
    public enum Kind {
        RENAMES_TABLE,
        /** A column gets a wider type, or the key's column gets a new name. The stored values stay. */
        KEEPS_VALUES,
        NEEDS_ALL_ROWS
    }

    private final transient Runnable alteration;
    private final Kind kind;

    AlterationException(Kind kind, Runnable alteration) {
        super("a table must be altered", null, false, false);
        this.alteration = alteration;
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    public void alter() {
        alteration.run();
    }
}
