package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.table.Constraint;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes tables after their rows are loaded: it adds their indexes and constraints, and advances their sequences past the numbers that the rows use.
 *
 * <p>The load counts as over at the end of a finite input, or when no record has arrived for {@link #ROUND_MS}. Constraints that could refuse a row wait until
 * then. The sequences and the non-unique indexes are handled earlier, as soon as records arrive at a low rate. Task's thread only.
 */
public final class Completion {

    private static final Logger LOG = LoggerFactory.getLogger(Completion.class);

    private static final long ROUND_MS = 30_000;

    /** The highest number of records per {@link #ROUND_MS} that counts as a low rate, at which non-unique indexes are added. */
    private static final long TRICKLE_RECORDS_MAX = 150_000;

    private final Statements statements;
    private final Database database;
    private final Engine engine;
    private final TableNotes notes;
    private final Omissions omissions = new Omissions();

    private final Sequences sequences;
    private final Set<TableName> withDeletes = new HashSet<>();

    /**
     * The progress of completing one table.
     *
     * @param left the constraints that have yet to be added
     * @param added the constraints that the sink has added and that can refuse rows, such as unique keys
     */
    private record Work(TableNote note, Catalog.Table table, List<Constraint> left, List<Constraint> added) {

        void onAdded(Constraint constraint, String name) {
            left.remove(constraint);
            Constraint named = new Constraint(
                    constraint.kind(), name, constraint.columns(), constraint.sql(), constraint.parent());
            if (constraint.kind().refusesRows() && !added.contains(named)) {
                added.add(named);
            }
        }
    }

    private @Nullable Long roundStartMs;
    private long roundRecords;
    private boolean isComplete;

    Completion(Statements statements, TableNotes notes) {
        this.statements = statements;
        this.database = statements.database();
        this.engine = statements.engine();
        this.notes = notes;
        this.sequences = new Sequences(statements, omissions);
    }

    void onWritten(TableNote note, List<TableNote.Last> lasts) {
        sequences.onWritten(note, lasts);
    }

    public void onRecords(int count) {
        roundRecords += count;
        isComplete &= count == 0;
    }

    /**
     * Completes the tables if no records have arrived in the last {@link #ROUND_MS}. If records have arrived at a low rate, this method adds the non-unique
     * indexes and advances the sequences, but postpones the other constraints. Call it regularly, between two transactions.
     *
     * @param topics the topics whose tables get their indexes and constraints from this task
     */
    public void onCheck(long nowMs, Set<String> topics) {
        if (roundStartMs == null) {
            roundStartMs = nowMs;
        } else if (nowMs - roundStartMs >= ROUND_MS) {
            long records = roundRecords;
            roundStartMs = nowMs;
            roundRecords = 0;
            if (records <= TRICKLE_RECORDS_MAX) {
                complete(topics, records == 0);
            }
        }
    }

    public void onEndOfInput(Set<String> topics) {
        complete(topics, true);
    }

    void onDeletes(TableName table) {
        withDeletes.add(table);
    }

    /**
     * Advances the sequences when the task stops, since an application may insert into the tables next.
     *
     * <p>If this task has deleted rows from a table and the table is now empty, this method marks the table as empty in its note. Without that mark, the sink
     * would conclude at its next start that a user has emptied the table.
     */
    public void onStop() {
        notes.own().forEach(note -> sequences.catchUp(note, !isComplete));
        for (TableName table : isComplete ? Set.<TableName>of() : withDeletes) {
            if (statements.find(table) != null && !statements.hasRows(table)) {
                notes.own(table)
                        .forEach(note -> notes.replace(note, note.with(false, note.pending()), nothingElse -> {}));
            }
        }
        reportOmissions();
    }

    private void complete(Set<String> topics, boolean isLoaded) {
        if (isComplete) {
            return;
        }
        notes.reload();
        Map<TableNote, Catalog.Table> due = new LinkedHashMap<>();
        for (TableNote note : notes.own()) {
            boolean isDue =
                    (note.pending() != null && topics.contains(note.origin().topic())) || sequences.isWritten(note);
            Catalog.Table table = isDue && hasWork(note) ? statements.find(note.name()) : null;
            if (table != null) {
                due.put(note, table);
            }
        }
        Map<TableNote, Work> works = new LinkedHashMap<>();
        due.forEach((note, table) -> {
            Work work =
                    new Work(note, table, new ArrayList<>(constraints(note)), new ArrayList<>(note.addedConstraints()));
            works.put(note, work);
            if (topics.contains(note.origin().topic())) {
                add(
                        work,
                        each -> each.parent() == null
                                && (isLoaded || !each.kind().refusesRows()));
            }
            sequences.move(note, table);
        });
        for (Work work : works.values()) {
            if (isLoaded && topics.contains(work.note().origin().topic())) {
                add(work, each -> each.parent() != null);
            }
            store(work);
        }
        notes.own().forEach(note -> sequences.catchUp(note, false));
        isComplete = isLoaded;
        reportOmissions();
    }

    private void reportOmissions() {
        omissions.report("Left out in the target:");
    }

    private boolean hasWork(TableNote note) {
        return note.pending() != null
                || sequences.mayBeIn(note.name())
                || note.filled() != statements.hasRows(note.name());
    }

    /** Returns the constraints that the sink has yet to add to a table; none if the user has dropped the table and created it again. */
    private List<Constraint> constraints(TableNote note) {
        TableNote.Made made = note.made();
        TableNote.Pending pending = note.pending();
        return pending == null || pending.constraints().isEmpty() || (made != null && !notes.isStillMade(note))
                ? List.of()
                : pending.constraints();
    }

    private void store(Work work) {
        TableNote note = work.note();
        TableNote.Pending pending = note.pending();
        if (pending == null) {
            notes.put(note.with(statements.hasRows(note.name()), null));
            return;
        }
        pending.omitted().forEach(each -> omissions.add(each.kind(), each.name()));
        notes.put(note.with(new TableNote.Added(
                        pending.constraints().isEmpty() && note.added() != null
                                ? note.added().engine()
                                : pending.engine(),
                        List.copyOf(work.added())))
                .with(
                        statements.hasRows(note.name()),
                        work.left().isEmpty()
                                ? null
                                : new TableNote.Pending(
                                        pending.engine(), List.copyOf(work.left()), List.of(), List.of())));
    }

    private void add(Work work, Predicate<Constraint> chosen) {
        List<Constraint> all = work.left().stream().filter(chosen).toList();
        if (all.isEmpty()) {
            return;
        }
        ConstraintSql sql = new ConstraintSql(
                engine, Objects.requireNonNull(work.note().pending()).engine().equals(engine.name()));
        List<Constraint> existing = statements.read(work.table().name()).constraints();
        for (Constraint each : all) {
            List<String> names = sql.names(each, work.table().name().table());
            // Skip the constraint if the table already has a constraint under one of these names. The two must also be
            // both foreign keys, or both something else, since in MySQL a foreign key and its index may share a name.
            existing.stream()
                    .filter(other ->
                            names.contains(other.name()) && (other.parent() == null) == (each.parent() == null))
                    .findFirst()
                    .ifPresentOrElse(other -> work.onAdded(each, other.name()), () -> add(work, sql, each, names));
        }
    }

    /**
     * Adds a constraint under the first of {@code names} that the database accepts. If the constraint's parent table is missing, or if rows violate the
     * constraint, it stays pending for a later attempt. After any other failure, the sink gives the constraint up.
     */
    private void add(Work work, ConstraintSql sql, Constraint constraint, List<String> names) {
        Catalog.Table table = work.table();
        Catalog.Table parent = notes.own().stream()
                .filter(note -> note.isParentOf(constraint))
                .findFirst()
                .map(note -> statements.find(note.name()))
                .orElse(null);
        boolean waits = constraint.parent() != null && parent == null;
        String reason = "";
        for (int i = 0; i < names.size() && !waits; i++) {
            String name = names.get(i);
            HandleConsumer<SQLException> addition = sql.addition(constraint, name, table, parent);
            if (addition == null) {
                break;
            }
            LOG.info("adds table={} {}={}", table.name(), constraint.kind().words(), Printable.line(name));
            JdbiException refusal = statements.attempt(addition);
            if (refusal == null) {
                work.onAdded(constraint, name);
                if (sql.losesOptions(constraint)) {
                    omissions.add("options of " + constraint.kind().words(), name);
                }
                return;
            }
            reason = " (" + database.explain(refusal) + ")";
            waits = database.kindOf(refusal).isOfConstraint();
        }
        if (!waits) {
            work.left().remove(constraint);
        }
        omissions.add(
                constraint.kind().words(), (constraint.name().isEmpty() ? names.get(0) : constraint.name()) + reason);
    }
}
