package dev.millrace.rows.table;

/**
 * Numbers the new rows in a column.
 *
 * @param options in SQL
 * @param last the last number that it has given; 0 if that is not known
 */
public record Sequence(Kind kind, String schema, String name, String options, long last) {

    public enum Kind {
        IDENTITY,
        /** Takes no other value, unless a statement insists. */
        IDENTITY_ALWAYS,
        /** The column's default, and dropped with it. */
        OWNED,
        /** The column's default, and maybe that of others. */
        SHARED
    }

    public Sequence withLast(long number) {
        return new Sequence(kind, schema, name, options, number);
    }
}
