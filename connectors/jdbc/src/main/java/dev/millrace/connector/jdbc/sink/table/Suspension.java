package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.Constraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the unique keys, foreign keys and checks that the sink has added to a table, until {@link Completion} adds them again.
 *
 * <p>This is needed when a table is loaded a second time. The new rows replace the old rows one by one, so for a while the table has a mix of both. That mix
 * may violate a unique or foreign key, even though the old rows alone and the new rows alone satisfy the key.
 */
record Suspension(Statements statements, TableNotes notes) {

    private static final Logger LOG = LoggerFactory.getLogger(Suspension.class);

    /**
     * Drops the constraints that the sink has added to a table. The sink's foreign keys from and to the table are dropped
     * first, since a database may refuse to drop a unique key that a foreign key depends on.
     */
    void suspend(TableName table) {
        TableNote own = noteOf(table);
        if (own != null) {
            suspend(own);
        }
    }

    /** Does the same after a refused row, but only if the sink has added a constraint to that row's own table. Returns whether any was dropped. */
    boolean suspendAfterRefusal(TableName table) {
        TableNote own = noteOf(table);
        return own != null && !own.addedConstraints().isEmpty() && suspend(own);
    }

    private boolean suspend(TableNote own) {
        boolean dropped = dropForeignKeys(own, columns -> true);
        return drop(own.origin().name(), each -> true) || dropped;
    }

    /** Drops the foreign keys that the sink has added from or to a column. Returns whether any was dropped. */
    boolean suspendOnColumn(TableName table, String column) {
        TableNote own = noteOf(table);
        return own != null && dropForeignKeys(own, columns -> columns.contains(column));
    }

    /**
     * Drops the foreign keys that the sink has added from or to a table, and returns whether any was dropped.
     *
     * @param own the table's note
     * @param chosen selects the foreign keys to drop. It is given the columns at this table's end of a key: the referring columns, or the referenced ones
     */
    private boolean dropForeignKeys(TableNote own, Predicate<List<String>> chosen) {
        boolean dropped = false;
        for (TableNote note : notes.own()) {
            Predicate<Constraint> isChosen = key -> key.parent() != null
                    && ((note.equals(own) && chosen.test(key.columns()))
                            || (own.isParentOf(key) && chosen.test(key.parent().columns())));
            dropped |= note.addedConstraints().stream().anyMatch(isChosen)
                    && drop(note.origin().name(), isChosen);
        }
        return dropped;
    }

    /** Drops for good the sink's own foreign keys that refer to a table, including those that are still pending, and returns their names. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<String> removeKeysTo(TableName table) {
        TableNote parent = noteOf(table);
        if (parent == null) {
            return List.of();
        }
        notes.own().forEach(note -> drop(note.origin().name(), parent::isParentOf));
        List<String> names = new ArrayList<>();
        for (TableNote note : notes.own()) {
            TableNote.Pending pending = note.pending();
            if (pending != null) {
                pending.constraints().stream().filter(parent::isParentOf).forEach(key -> names.add(key.name()));
                List<Constraint> others = pending.constraints().stream()
                        .filter(each -> !parent.isParentOf(each))
                        .toList();
                notes.put(note.with(
                        note.filled(),
                        new TableNote.Pending(pending.engine(), others, pending.sequences(), pending.omitted())));
            }
        }
        return names;
    }

    private @Nullable TableNote noteOf(TableName table) {
        notes.reload();
        return notes.own(table).stream().findFirst().orElse(null);
    }

    /**
     * Drops the chosen constraints of a table, and records them as pending, so that they are added again later. If the database refuses to drop a constraint,
     * the table's note still lists it as added, so that the next call tries again. A constraint that the user has dropped already is removed from the note, and
     * is not added again.
     *
     * @param name the name that identifies the table's note, {@code TableNote.Origin.name}
     */
    private boolean drop(String name, Predicate<Constraint> chosen) {
        TableNote note = notes.own().stream()
                .filter(each -> each.origin().name().equals(name))
                .findFirst()
                .orElseThrow();
        TableNote.Added added = note.added();
        List<Constraint> all = note.addedConstraints().stream().filter(chosen).toList();
        if (added == null || all.isEmpty()) {
            return false;
        }
        // Record the constraints as pending before dropping them, so that after a crash the next task adds them again.
        notes.put(withPending(note, added.engine(), all));
        List<Constraint> dropped = all.stream()
                .filter(each -> statements.attempt(statements.engine().drop(note.name(), each)) == null)
                .toList();
        LOG.info("drops until the end of the load: table={} constraints={}", note.name(), dropped.size());
        List<String> present = statements.read(note.name()).constraints().stream()
                .map(Constraint::name)
                .toList();
        List<Constraint> kept = new ArrayList<>(added.constraints());
        kept.removeIf(each -> dropped.contains(each) || (chosen.test(each) && !present.contains(each.name())));
        notes.put(withPending(note.with(new TableNote.Added(added.engine(), kept)), added.engine(), dropped));
        return !dropped.isEmpty();
    }

    private static TableNote withPending(TableNote note, String engine, List<Constraint> more) {
        TableNote.Pending pending = Objects.requireNonNullElse(note.pending(), TableNote.Pending.NONE);
        List<Constraint> all = Stream.concat(pending.constraints().stream(), more.stream())
                .distinct()
                .toList();
        return note.with(note.filled(), new TableNote.Pending(engine, all, pending.sequences(), pending.omitted()));
    }
}
