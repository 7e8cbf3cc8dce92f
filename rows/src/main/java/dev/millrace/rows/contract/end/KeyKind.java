package dev.millrace.rows.contract.end;

/** The meaning of the keys that a source gives to its records. It decides whether a topic is compacted, and how a query reads it. */
public enum KeyKind {
    /** The records are events, even if a transformation gives them keys. */
    EVENTS,
    /** The rows have no keys. */
    NONE,
    /** Rows have their primary key, if their table has one. Each key is sent once. */
    UNIQUE,
    /** As {@link #UNIQUE}, but a changed row is sent again. The source may skip versions of a row. */
    PRIMARY,
    /** Each record has the key that the user has named, and several may have the same. */
    NAMED,
    /** As {@link #NAMED}, but some records may lack a key. */
    OPTIONAL
}
