package dev.millrace.rows.contract.end;

/** A fact about a source or sink. The pipeline and the ends on the other side of its topics act on these, and never on its name. */
public enum Trait {
    // ConnectorEnd.traits tells these from any config.

    /** The rows are in files. A source's columns follow from the files of the moment, and a sink commits only finished files. */
    FILES,
    /** The rows are in the tables of a database, which have columns even when they are empty. */
    DATABASE,
    /** The database runs in the worker's process, so other workers must not open it. */
    IN_PROCESS,
    /** Opening the database needs no network and disturbs no other process, so {@code lint} does it. */
    SAFE_TO_OPEN,
    /** The database takes only one task of a sink. */
    ONE_WRITER,
    /** The source reads stored rows. It tells when it has read all, and can read them again. */
    STORED,
    /** The source makes its records up, so losing them does no harm. */
    GENERATED,
    /** The source reads only the input that is there at its start. */
    FINITE,
    /** The source sends each key once, so no record replaces another. */
    EACH_KEY_ONCE,
    /** The source has rows, but describes no columns. */
    SCHEMALESS,
    /** The sink writes each topic into one file, which replaces an earlier one. */
    WHOLE_FILES,
    /** The target's dates can't hold 0000-00-00. */
    REAL_DATES,
    /** The sink finds a row by its key alone, so no tombstone deletes a keyless row that a repair has added under a new key. */
    DELETES_BY_KEY_ONLY,

    // An end declares these on the draft of an entry.

    /** The source waits for new input, even without {@code follow: true}. */
    FOLLOWS,
    /** The source takes the setting {@link SourceEnd#REQUIRED_COLUMNS}. */
    CHECKS_COLUMNS,
    /** A column may have values of any type. */
    MIXED_TYPES,
    /** A record replaces the row with its key, and the sink's config leaves the keys to the pipeline. */
    UPSERTS,
    /** A record with a key may come twice, or be left out for a later one. */
    TAKES_REPEATS,
    /** The sink may identify rows by other fields than the record's key, so it needs all records in one order. */
    OWN_KEYS,
    /** The sink finds the columns for an unnamed key by looking at rows, so two tasks could choose different ones. */
    INFERS_KEY_COLUMNS,
    /** The target is one file, which takes one partition. */
    ONE_FILE,
    /** The sink can note the rows that its table had before, so that a mirror deletes those that its source lacks. */
    NOTES_FORMER_ROWS,
    /** The sink understands the records without a row that define a table. */
    TAKES_DEFINITIONS,
    /** The sink stores a nested value as JSON. */
    NESTED_AS_JSON,
    /** The sink stores each value as JSON, so those of one field may differ in their types. */
    ALL_AS_JSON
}
