package dev.millrace.connector.jdbc.source.log;

import org.jspecify.annotations.Nullable;

/**
 * The state of a table in the catalog.
 *
 * @param identity changes when another table takes the name, or its keys may have been rewritten
 * @param definition changes with the columns, and whenever rows may have changed without an event
 * @param values stays while the keys, the columns' names and types, and their values do. Other changes of the identity and the definition, as by SET
 *     DEFAULT, then need no reading. Empty if the log can't tell
 * @param obstacle why the table must be compared instead, with the remedy; null if the log has its changes
 */
public record TableVersion(
        String identity,
        String definition,
        String values,
        @Nullable String obstacle) {

    public static final String NO_KEY = "no primary key; add one with ALTER TABLE ... ADD PRIMARY KEY";

    public TableVersion(String identity, String definition, @Nullable String obstacle) {
        this(identity, definition, "", obstacle);
    }
}
