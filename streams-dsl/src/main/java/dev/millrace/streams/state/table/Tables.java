package dev.millrace.streams.state.table;

import org.jspecify.annotations.Nullable;

/** Opens the tables of one task. The engine writes their checkpoints and closes them. */
@FunctionalInterface
public interface Tables {

    /** For test drivers: each table starts empty. */
    Tables IN_MEMORY = (changelog, owner) -> new ByteTable(new MemoryStorage(), owner);

    /**
     * Opens a table. It may be read once the restoration of its store has started.
     *
     * @param changelog the topic that receives each change of the table; null for a table that has only its checkpoints
     */
    ByteTable open(@Nullable String changelog, TableOwner owner);
}
