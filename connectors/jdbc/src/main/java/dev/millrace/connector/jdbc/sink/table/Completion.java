package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives tables their indexes and constraints after the load, and moves their sequences past the rows. The load is over at the end
 * of a finite input, or after a long pause. While records only trickle, the parts that refuse no row are made. Task's thread only.
 */
public final class Completion {

    private static final Logger LOG = LoggerFactory.getLogger(Completion.class);

    private static final long ROUND_MS = 30_000;

    /** In a round. Indexes keep up with more than this. */
    private static final long TRICKLE_RECORDS_MAX = 150_000;

    private final Statements statements;
    private final Database database;
    private final Engine engine;
    private final TableNotes notes;
    private final Omissions omissions = new Omissions();
    private final Set<String> warnings = new HashSet<>();

    /** The numbers of the sources' sequences, by the name of each note whose table this task has written. */
    private final Map<String, List<TableNote.Last>> written = new HashMap<>();

    /** The tables that are known to have no sequence. */
    private final Set<TableName> withoutSequences = new HashSet<>();

    private @Nullable Long roundStartMs;
    private long roundRecords;
    private boolean isComplete;

    Completion(Statements statements, TableNotes notes) {
        this.statements = statements;
        this.database = statements.database();
        this.engine = statements.engine();
        this.notes = notes;
    }

    void onWritten(TableNote note, List<TableNote.Last> sequences) {
        written.merge(note.origin().name(), sequences, (before, now) -> now.isEmpty() ? before : now);
    }

    public void onRecords(int count) {
        roundRecords += count;
        isComplete &= count == 0;
    }

    /**
     * Does the work that is due, between two transactions.
     *
     * @param topics those that this task completes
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

    private void complete(Set<String> topics, boolean isLoaded) {
        if (isComplete) {
            return;
        }
        notes.reload();
        Map<TableNote, Catalog.Table> due = new LinkedHashMap<>();
        for (TableNote note : notes.own()) {
            boolean isDue =
                    (note.pending() != null && topics.contains(note.origin().topic()))
                            || written.containsKey(note.origin().name());
            Catalog.Table table = isDue && hasWork(note) ? statements.find(note.name()) : null;
            if (table != null) {
                due.put(note, table);
            }
        }
        Map<TableNote, List<Constraint>> left = new HashMap<>();
        due.forEach((note, table) -> {
            boolean adds = topics.contains(note.origin().topic());
            left.put(
                    note,
                    add(
                            note,
                            table,
                            constraints(note),
                            each -> adds
                                    && each.parent() == null
                                    && (isLoaded || !each.kind().refusesRows())));
            moveSequences(note, table);
        });
        due.forEach((note, table) -> store(
                note,
                add(
                        note,
                        table,
                        left.getOrDefault(note, List.of()),
                        each -> isLoaded && topics.contains(note.origin().topic()))));
        isComplete = isLoaded;
        String list = omissions.take();
        if (list != null && warnings.add(list)) {
            LOG.warn("Left out in the target: {}.", list);
        }
    }

    private boolean hasWork(TableNote note) {
        return note.pending() != null
                || !withoutSequences.contains(note.name())
                || note.filled() != statements.hasRows(note.name());
    }

    /** Returns those that wait, unless the user has made the table again. */
    private List<Constraint> constraints(TableNote note) {
        TableNote.Made made = note.made();
        TableNote.Pending pending = note.pending();
        return pending == null
                        || pending.constraints().isEmpty()
                        || (made != null
                                && !made.id().equals(database.call(handle -> engine.tableId(handle, note.name()))))
                ? List.of()
                : pending.constraints();
    }

    private void store(TableNote note, List<Constraint> left) {
        TableNote.Pending pending = note.pending();
        if (pending != null) {
            pending.omitted().forEach(each -> omissions.add(each.kind(), each.name()));
        }
        notes.put(note.with(
                statements.hasRows(note.name()),
                pending == null || left.isEmpty()
                        ? null
                        : new TableNote.Pending(pending.engine(), left, List.of(), List.of())));
    }

    /** Adds the chosen constraints, and returns those that are left for later. A foreign key that fails is tried again after more rows. */
    private List<Constraint> add(
            TableNote note, Catalog.Table table, List<Constraint> all, Predicate<Constraint> chosen) {
        if (all.stream().noneMatch(chosen)) {
            return all;
        }
        ConstraintSql sql = new ConstraintSql(
                engine, Objects.requireNonNull(note.pending()).engine().equals(engine.name()));
        Set<String> existing = read(table).constraints().stream()
                .map(each -> identity(each, each.name()))
                .collect(Collectors.toSet());
        List<Constraint> left = new ArrayList<>();
        for (Constraint each : all) {
            List<String> names = sql.names(each, table.name().table());
            boolean isDone = chosen.test(each)
                    && (names.stream().anyMatch(name -> existing.contains(identity(each, name)))
                            || add(sql, each, names, table)
                            || each.parent() == null);
            if (!isDone) {
                left.add(each);
            }
        }
        return left;
    }

    /** In MySQL, a foreign key and its index may have one name. */
    private static String identity(Constraint constraint, String name) {
        return (constraint.parent() == null ? "own " : "foreign ") + name;
    }

    private boolean add(ConstraintSql sql, Constraint constraint, List<String> names, Catalog.Table table) {
        Constraint.Parent wanted = constraint.parent();
        Catalog.Table parent = wanted == null ? null : parent(wanted);
        String reason = "";
        for (String name : names) {
            String own = wanted == null ? sql.add(constraint, name, table) : null;
            HandleConsumer<SQLException> statement = parent != null
                    ? sql.addForeignKey(constraint, name, table, parent)
                    : own == null ? null : handle -> Engine.execute(handle, own);
            if (statement == null) {
                break;
            }
            LOG.info("adds table={} {}={}", table.name(), constraint.kind().words(), Printable.line(name));
            JdbiException refusal = statements.attempt(statement);
            if (refusal == null) {
                return true;
            }
            reason = " (" + database.explain(refusal) + ")";
            SQLException failure = Database.cause(refusal);
            if (failure != null
                    && (engine.dialect().isDuplicateKey(failure)
                            || engine.dialect().isForeignKeyViolation(failure))) {
                break;
            }
        }
        omissions.add(
                constraint.kind().words(), (constraint.name().isEmpty() ? names.get(0) : constraint.name()) + reason);
        return false;
    }

    private Catalog.@Nullable Table parent(Constraint.Parent parent) {
        return notes.own().stream()
                .filter(note -> note.origin().schema().equals(parent.schema())
                        && note.origin().table().equals(parent.table()))
                .findFirst()
                .map(note -> statements.find(note.name()))
                .orElse(null);
    }

    /** Returns nothing for a view, or if the catalog can't be read. */
    private Engine.Found read(Catalog.Table table) {
        AtomicReference<Engine.Found> found = new AtomicReference<>(Engine.Found.NOTHING);
        statements.attempt(handle -> found.set(engine.readAny(handle, table.name(), new Omissions())));
        return Objects.requireNonNull(found.get());
    }

    private void moveSequences(TableNote note, Catalog.Table table) {
        if (withoutSequences.contains(table.name())) {
            return;
        }
        List<TableNote.Last> lasts =
                new ArrayList<>(written.getOrDefault(note.origin().name(), List.of()));
        if (note.pending() != null) {
            lasts.addAll(note.pending().sequences());
        }
        boolean hasAny = false;
        for (ColumnDefinition column : read(table).columns()) {
            Sequence sequence = column.sequence();
            TableColumn stored = table.columns().get(column.name());
            if (sequence != null
                    && stored != null
                    && Set.of(ColumnType.Kind.WHOLE_NUMBER, ColumnType.Kind.DECIMAL)
                            .contains(stored.type().kind())) {
                hasAny = true;
                move(table.name(), column.name(), sequence, lasts);
            }
        }
        if (!hasAny) {
            withoutSequences.add(table.name());
        }
    }

    private void move(TableName table, String column, Sequence sequence, List<TableNote.Last> lasts) {
        Dialect dialect = engine.dialect();
        JdbiException refusal = statements.attempt(handle -> {
            LongSummaryStatistics used = lasts.stream()
                    .filter(each -> each.column().equalsIgnoreCase(column) && each.number() != 0)
                    .mapToLong(TableNote.Last::number)
                    .summaryStatistics();
            for (String function : List.of("MIN", "MAX")) {
                handle.select("SELECT " + function + "(" + dialect.quote(column) + ") FROM " + dialect.quote(table))
                        .mapTo(BigDecimal.class)
                        .findOne()
                        .ifPresent(number -> used.accept(
                                number.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
            }
            if (used.getCount() > 0) {
                engine.moveSequence(handle, table, column, sequence, used);
            }
        });
        if (refusal != null) {
            omissions.add(
                    "the next number of the sequence of",
                    table.table() + "." + column + " (" + database.explain(refusal) + ")");
        }
    }
}
