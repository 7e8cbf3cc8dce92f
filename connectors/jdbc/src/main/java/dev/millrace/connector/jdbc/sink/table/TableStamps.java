package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Notices that someone else has truncated, replaced or altered a table, also while the sink was stopped. A table's stamp has the hashes of its
 * {@linkplain Engine#tableFacts facts}, and is part of its note. The sink's own changes of a table clear it.
 */
public final class TableStamps {

    private final Database database;
    private final TableNotes notes;

    TableStamps(Database database, TableNotes notes) {
        this.database = database;
        this.notes = notes;
    }

    /** Call it before an own statement that may rebuild a table, and that its note does not show. */
    public void clear(TableName table) {
        notes.own(table).forEach(note -> notes.put(note.withStamp(List.of())));
    }

    /** Stamps the tables of some topics that this task has just made or altered, so that no change of others passes as a part of that. */
    public void renewOwnChanges(Predicate<String> topics) {
        notes.takeUnstamped().stream()
                .filter(table -> notes.own(table).stream()
                        .anyMatch(note -> note.stamp().isEmpty()
                                && topics.test(note.origin().topic())))
                .forEach(this::renew);
    }

    /** Stores a table's present stamp, and returns whether a fact of its former one has ceased to hold. A new column or partition ends none. */
    public boolean renew(TableName table) {
        List<TableNote> own = notes.own(table);
        if (own.isEmpty()) {
            return false;
        }
        Engine engine = database.dialect().engine();
        List<Long> present = database
                .unlessRefused(() -> database.call(handle -> engine.tableFacts(handle, table)))
                .orElse(List.of())
                .stream()
                .map(fact -> (long) fact.hashCode())
                .sorted()
                .toList();
        boolean hasChanged = false;
        for (TableNote note : own) {
            // If the note is not replaced, another task has changed it, and perhaps the table too.
            if (!present.equals(note.stamp()) && notes.replace(note, note.withStamp(present), nothingElse -> {})) {
                hasChanged |= !Set.copyOf(present).containsAll(note.stamp());
            }
        }
        return hasChanged;
    }
}
