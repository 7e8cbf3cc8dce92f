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

    /** Clears a table's stamp. Call it before a statement of the sink that may rebuild the table without changing its note. */
    public void clear(TableName table) {
        notes.own(table).forEach(note -> notes.put(note.withStamp(List.of())));
    }

    /** Stamps the tables that this task has just made or altered. If that waited, a change by others could pass as the sink's own. */
    public void renewOwnChanges(Predicate<String> topics) {
        notes.takeUnstamped().stream()
                .filter(table -> notes.own(table).stream()
                        .anyMatch(note -> note.stamp().isEmpty()
                                && topics.test(note.origin().topic())))
                .forEach(this::renew);
    }

    /** Stores a table's present stamp. Returns whether a fact of the former stamp is gone; a column or partition that was only added does not count. */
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
