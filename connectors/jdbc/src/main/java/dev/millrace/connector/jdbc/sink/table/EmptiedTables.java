package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables that were emptied or dropped while the sink was stopped.
 *
 * <p>Every task checks the tables before it writes. A task can't leave the check to another task, since its own new rows would hide that a table was emptied.
 *
 * <p>The first task that finds an emptied table does two things in one transaction: it marks the table as empty in its note, and it rewinds the topic under the
 * conditions given at {@link #find}. The other tasks then see the changed note and do nothing. So no task waits for another, and the topic is rewound just
 * once. A second rewind would write rows twice.
 */
public final class EmptiedTables {

    private final Statements statements;
    private final TableNotes notes;
    private final UnaryOperator<String> setting;

    /** @param setting returns the table that the settings name for a topic */
    EmptiedTables(Statements statements, TableNotes notes, UnaryOperator<String> setting) {
        this.statements = statements;
        this.notes = notes;
        this.setting = setting;
    }

    /**
     * Warns of each emptied or dropped table of these topics, and rewinds the table's topic so that the rows are written again. A topic that is written to
     * several tables is not rewound. Nor is a topic whose emptied table has no key, since that table may be a queue that its reader empties on purpose.
     *
     * @param isContinued whether the sink has a stored offset for a topic. Without an offset, there is neither a warning nor a rewind
     * @param rewrite resets a topic's stored offsets, in the given transaction
     */
    public void find(Set<String> topics, Predicate<String> isContinued, BiConsumer<Handle, String> rewrite) {
        notes.reload();
        Map<String, List<TableNote>> byTopic = notesOf(topics)
                .collect(Collectors.groupingBy(note -> note.origin().topic()));
        byTopic.forEach((topic, all) -> all.stream().filter(TableNote::filled).forEach(note -> {
            Catalog.Table table = statements.find(note.name());
            if (table != null && statements.hasRows(table.name())) {
                return;
            }
            boolean lacksRows = isContinued.test(topic);
            boolean rewrites = lacksRows && all.size() == 1 && (table == null || hasKey(table));
            Consumer<Handle> rewind = rewrites ? handle -> rewrite.accept(handle, topic) : handle -> {};
            if (notes.replace(note, emptied(note, table), rewind) && lacksRows) {
                report(note, table == null ? "dropped" : "emptied", rewrites);
            }
        }));
    }

    private Stream<TableNote> notesOf(Set<String> topics) {
        return notes.own().stream()
                .filter(note -> topics.contains(note.origin().topic())
                        && note.origin()
                                .setting()
                                .equals(setting.apply(note.origin().topic())));
    }

    private boolean hasKey(Catalog.Table table) {
        return new KeyIndexes(statements.database()).hasKey(table);
    }

    private static TableNote emptied(TableNote note, Catalog.@Nullable Table table) {
        boolean isKnown = note.made() != null && (!note.made().id().isEmpty() || hasOnly(note.made(), table));
        return isKnown
                ? note.with(false, note.pending())
                : new TableNote(note.origin(), note.table(), note.prepared(), false, null, null, null, List.of());
    }

    /**
     * Returns whether a table has exactly the columns that the sink has made. In a database without table ids, this test tells the sink's table from a table
     * that the user has created under the same name.
     */
    private static boolean hasOnly(TableNote.Made made, Catalog.@Nullable Table table) {
        return table != null
                && table.columns().size() == made.columns().size()
                && made.columns().stream().allMatch(own -> {
                    TableColumn column = table.columns().get(own.name());
                    return column != null && column.type().name().equals(own.type());
                });
    }

    private void report(TableNote note, String cause, boolean rewrites) {
        if (rewrites) {
            Code.INCOMPLETE_TARGET.warn(
                    "Table {} was {}, and is written again from the records that its topic still has; {} --repair adds any others.",
                    statements.terms().of(note.name()),
                    cause,
                    Term.VERIFY);
        } else {
            Code.INCOMPLETE_TARGET.warn(
                    "Table {} was {}, and gets only new records; to write all rows again, {start-again}.",
                    statements.terms().of(note.name()),
                    cause);
        }
    }
}
