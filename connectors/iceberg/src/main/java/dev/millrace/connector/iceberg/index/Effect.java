package dev.millrace.connector.iceberg.index;

/** The effect of a change on the earlier rows with its key. */
public enum Effect {
    /** Adds a row beside them. */
    ADD,
    /** Adds a row in their place. */
    REPLACE,
    DELETE,
    /** Deletes the oldest of them, unless too few would stay. The key is then the whole row. */
    DELETE_ONE;

    public boolean hasRow() {
        return this == ADD || this == REPLACE;
    }
}
