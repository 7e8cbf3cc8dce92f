package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.sql.OwnTables;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds tables while readers still see their old rows. The new rows go to a staging table, which is created and widened like any table. At the end of the
 * step, the table takes its columns, key and rows. Where DDL would commit the transaction, that swap follows right after the commit. The step marks the staging
 * table's note as filled, so the next task completes the swap after a kill. Task's thread only.
 */
public final class StagingTables {
    private final Statements statements;
    private final Database database;
    private final TableNotes notes;
    private final ColumnGrowth growth;

    /**
     * @param rows the table's number of rows at the beginning
     * @param causeToArchive the reason to keep a copy of these rows; null if the sink has written them all
     */
    private record Rebuild(
            TableNote note, long rows, @Nullable String causeToArchive) {}

    private final Map<TableName, Rebuild> open = new LinkedHashMap<>();

    StagingTables(Statements statements, TableNotes notes, ColumnGrowth growth) {
        this.statements = statements;
        this.database = statements.database();
        this.notes = notes;
        this.growth = growth;
    }

    private TableName stagingOf(TableName table) {
        String name = OwnTables.STAGING_PREFIX + Long.toHexString(RowHashes.hash(0, table.table()));
        return TableName.in(table.schema(), name);
    }

    /** Redirects the next rows of a table that the sink has made to its staging table. Returns false if a user's foreign key depends on its rows. */
    public boolean begin(TableName table, @Nullable String causeToArchive) {
        growth.settle(table);
        new Suspension(statements, notes).suspend(table);
        if (statements.hasRows(table)
                && database.catalog().foreignKeys().stream()
                        .anyMatch(key -> key.parent().equals(table))) {
            return false;
        }
        open.put(table, new Rebuild(notes.own(table).get(0), count(table, ""), causeToArchive));
        return true;
    }

    /** Begins a rebuild that {@link #accept} ends. It rolls an open step back first, since a later rollback would undo the staging table too. */
    public boolean beginOutsideStep(TableName table) {
        database.rollBack();
        return begin(table, null);
    }

    public boolean isActive() {
        return !open.isEmpty();
    }

    public boolean has(TableName table) {
        return open.containsKey(table);
    }

    /** Returns the staging table for the table that the settings name, if it has one. */
    TableName redirect(TableName wanted) {
        return open.values().stream()
                .map(Rebuild::note)
                .filter(note -> note.origin().name().equals(wanted.toString()))
                .map(note -> stagingOf(note.name()))
                .findFirst()
                .orElse(wanted);
    }

    /** Returns the table that a staging table will replace, or any other table itself. */
    public TableName destination(TableName written) {
        for (TableName table : open.keySet()) {
            if (stagingOf(table).toString().equalsIgnoreCase(written.toString())) {
                return table;
            }
        }
        return written;
    }

    /** Keeps a new staging table out of the database's replication. If the database refuses that, it only writes more to its log. */
    void onCreated(TableName table) {
        if (!destination(table).equals(table)) {
            statements.engine().unpublishing(table).ifPresent(statements::attempt);
        }
    }

    /** Counts a table's rows whose primary key its staging table lacks; all rows without one. */
    public long countMissing(Catalog.Table table) {
        Catalog.Table staging = statements.find(stagingOf(table.name()));
        List<String> key = table.primaryKey();
        if (staging == null
                || key.isEmpty()
                || !staging.columns(key).stream()
                        .map(TableColumn::type)
                        .toList()
                        .equals(table.columns(key).stream()
                                .map(TableColumn::type)
                                .toList())) {
            return count(table.name(), "");
        }
        String isSame = key.stream()
                .map(statements::quote)
                .map("o.%1$s = n.%1$s"::formatted)
                .collect(Collectors.joining(" AND "));
        return count(
                table.name(),
                " o WHERE NOT EXISTS (SELECT 1 FROM " + statements.quote(staging.name()) + " n WHERE " + isSame + ")");
    }

    private long count(TableName table, String clauses) {
        return database.call(handle -> handle.select("SELECT count(*) FROM " + statements.quote(table) + clauses)
                .mapTo(Long.class)
                .one());
    }

    /** Ends the rebuilds before the step's commit: archives old rows where needed, marks the staging tables as filled, and swaps them in if DDL allows it. */
    public void complete(LongTransaction transaction) {
        open.forEach((table, rebuild) -> {
            boolean archives = count(table, "") > (rebuild.causeToArchive() == null ? rebuild.rows() : 0);
            if (archives && statements.engine().dialect().altersInTransactions()) {
                transaction
                        .start(archive(table, rebuild.causeToArchive()), false)
                        .await();
            } else if (archives) {
                open.put(table, new Rebuild(rebuild.note(), Long.MAX_VALUE, null));
                database.defineAll(archive(table, rebuild.causeToArchive())); // This commits, so the step starts over.
            }
        });
        List<Refill> refills = new ArrayList<>();
        open.forEach((table, rebuild) -> {
            Refill refill = refill(table)
                    .orElseThrow(() -> Code.TABLE_MISMATCH.error(
                            "table {} keeps its old rows, since no new row could be written: see the dead letters",
                            statements.terms().of(table)));
            TableNote note = Objects.requireNonNull(notes.of(stagingOf(table)));
            transaction
                    .start(handle -> notes.write(handle, note.with(true, note.pending())), false)
                    .await();
            refills.add(refill);
        });
        if (!refills.isEmpty() && statements.engine().dialect().altersInTransactions()) {
            explained(
                    refills,
                    work -> transaction
                            .start(handle -> database.runLong(handle, work), false)
                            .await());
        }
    }

    private HandleConsumer<SQLException> archive(TableName table, @Nullable String cause) {
        TableName old = statements.oldName(table);
        Code.TABLE_MISMATCH.warn(
                "Table {} is filled again, and {} keeps its former rows, because {}; take your own rows from there, and drop it.",
                statements.terms().of(table),
                Printable.line(old.table()),
                Objects.requireNonNullElse(cause, "others have just written to it"));
        return handle -> Engine.execute(
                handle, "CREATE TABLE " + statements.quote(old) + " AS SELECT * FROM " + statements.quote(table));
    }

    /** Returns nothing if the table or its staging table is missing. */
    private Optional<Refill> refill(TableName name) {
        Catalog.Table table = statements.find(name);
        Catalog.Table staging = statements.find(stagingOf(name));
        if (table == null || staging == null) {
            return Optional.empty();
        }
        Set<String> made = table.columns().values().stream()
                .filter(column -> growth.made(name, column) != null)
                .map(TableColumn::name)
                .collect(Collectors.toSet());
        return Optional.of(new Refill(
                name,
                table.columns(),
                made,
                keptRequired(table, staging),
                new KeyIndexes(database).own(table).toList(),
                staging.name(),
                staging.columns(),
                database.catalog().orderedPrimaryKey(staging.name())));
    }

    /** Returns the columns that stay NOT NULL, since no new row has a null in them. A column of the old primary key loses its NOT NULL with that key. */
    private Set<String> keptRequired(Catalog.Table table, Catalog.Table staging) {
        Set<String> kept = new HashSet<>();
        for (TableColumn column : table.columns().values()) {
            TableColumn next = staging.columns().get(column.name());
            if (column.nullable() || column.primaryKey() || next == null || !next.nullable()) {
                continue;
            }
            if (database.catalog().hasRow(staging.name(), statements.quote(column.name()) + " IS NULL")) {
                Code.TABLE_MISMATCH.warn(
                        "Column {} allows null from here on, because a new row has no value for it.",
                        statements.terms().of(table.name(), column.name()));
            } else {
                kept.add(column.name());
            }
        }
        return kept;
    }

    private void explained(List<Refill> refills, Consumer<HandleConsumer<SQLException>> transaction) {
        try {
            transaction.accept(handle -> {
                statements.engine().refill(handle, refills);
                refills.forEach(refill -> Engine.execute(handle, "DROP TABLE " + statements.quote(refill.staging())));
            });
        } catch (JdbiException e) {
            String names =
                    refills.stream().map(refill -> refill.table().toString()).collect(Collectors.joining(", "));
            throw database.isTransient(e)
                    ? e
                    : Code.TABLE_MISMATCH.error(
                            "the old rows of {} stay, since the new ones are refused: {}; change or drop what is in their way, and restart the sink",
                            names,
                            database.explain(e));
        }
    }

    /** Marks a table's staging table as filled, so that the next {@link #settle} swaps it in, outside any step. */
    public void accept(TableName table) {
        Optional.ofNullable(notes.of(stagingOf(table))).ifPresent(note -> notes.put(note.with(true, note.pending())));
    }

    /** Completes the rebuilds that are committed, and drops the staging tables of the others. */
    public void settle(Predicate<TableName> isChosen) {
        notes.reload();
        growth.forget();
        Map<String, TableNote> byName = notes.own().stream()
                .collect(Collectors.toMap(note -> note.origin().name(), note -> note));
        Map<TableNote, TableNote> stagingTables = new LinkedHashMap<>();
        for (TableNote note : byName.values()) {
            TableNote staging = byName.get(stagingOf(note.name()).toString());
            if (staging != null && isChosen.test(note.name())) {
                stagingTables.put(note, staging);
            }
        }
        List<Refill> refills = stagingTables.entrySet().stream()
                .filter(each -> each.getValue().filled())
                .flatMap(each -> refill(each.getKey().name()).stream())
                .toList();
        if (!refills.isEmpty()) {
            explained(refills, database::defineAll);
        }
        stagingTables.forEach((note, staging) -> {
            if (staging.filled()) {
                TableNote.Made made = Objects.requireNonNull(staging.made());
                List<String> types = List.copyOf(ColumnGrowth.typesOf(Stream.of(note, staging)));
                notes.put(staging.with(note.origin(), note.name())
                        .with(false, staging.pending())
                        .with(new TableNote.Made(notes.idOf(note.name()), made.columns(), types, made.storeId())));
            }
            database.define("DROP TABLE IF EXISTS " + statements.quote(staging.name()));
            notes.remove(staging);
        });
        growth.forget();
        open.keySet().removeIf(isChosen);
    }
}
