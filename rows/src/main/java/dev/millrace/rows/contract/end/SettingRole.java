package dev.millrace.rows.contract.end;

/** A purpose for which pipelines set or read a connector's settings. An end names its own in {@link ConnectorEnd#settings}. */
public enum SettingRole {
    /** The user name for the queries of {@code show:}. */
    USER,
    /** That user's password. */
    PASSWORD,
    /**
     * Prefixes of the settings that select a source's rows, besides those for {@code url}, {@code path} and {@code tables}. Targets store a
     * checksum of them all, so a released list must not change.
     */
    SELECTION,
    /** The milliseconds between a source's polls; negative if it reads once. */
    POLL_INTERVAL,
    /** Lists the columns without which a source's validation refuses its input. */
    REQUIRED_COLUMNS,
    /** Declares the type of a column, which the source otherwise guesses from its present input. NAME stands for the column. */
    COLUMN_TYPE,
    /** Makes a source send records without a row that define its tables. It is set to true if all readers take them. */
    DEFINITIONS,
    /**
     * Has the name {@code malformed.NOUN}, and takes {@code skip} or {@code dead-letter} for input that makes no record. The latter sends
     * that input to the topic in {@code malformed.NOUN.topic}, with a header {@code NAME.reason}.
     */
    MALFORMED
}
