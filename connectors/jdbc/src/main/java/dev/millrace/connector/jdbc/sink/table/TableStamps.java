package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Detects that someone other than the sink has altered a table, even while the sink was stopped. In some databases it also detects a truncated or replaced
 * table.
 *
 * <p>For this purpose, a table's note has a stamp: the hashes of {@linkplain Engine#tableFacts facts} about the table, such as the columns' types. Writing rows
 * does not change these facts. When the sink itself alters a table, it clears the stamp, so that its own change is not reported.
 */
public final class TableStamps {

    private final Database database;
    private final TableNotes notes;

    TableStamps(Database database, TableNotes notes) {
        this.database = database;
        this.notes = notes;
    }

    /**
     * Clears a table's stamp, so that the sink's next change of the table is not reported as someone else's. Call it before a statement that may rebuild the
     * table. The call is not needed if the sink records the change in the table's note, since that clears the stamp too.
     */
    public void clear(TableName table) {
        notes.own(table).forEach(note -> notes.put(note.withStamp(List.of())));
    }

    /**
     * Takes new stamps of the tables that this task has just made or altered. Call it soon after such a change: until a table has its new stamp, a change by
     * another user can't be told from the sink's own change.
     */
    public void renewOwnChanges(Predicate<String> topics) {
        notes.takeUnstamped().stream()
                .filter(table -> notes.own(table).stream()
                        .anyMatch(note -> note.stamp().isEmpty()
                                && topics.test(note.origin().topic())))
                .forEach(this::renew);
    }

    /**
     * Stores a table's present stamp. Returns whether another user has changed the table, that is, whether a fact of the former stamp no longer holds. A column
     * or partition that was only added does not count as a change.
     */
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
            // notes.replace returns false if another task has changed the note. That task may also have altered the
            // table, so the difference between the stamps is not blamed on another user in that case.
            if (!present.equals(note.stamp()) && notes.replace(note, note.withStamp(present), nothingElse -> {})) {
                hasChanged |= !Set.copyOf(present).containsAll(note.stamp());
            }
        }
        return hasChanged;
    }
}
