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
 * Rebuilds tables in such a way that readers see the old rows until all new rows are ready. The new rows go to a staging table, which is created and widened
 * like any other table. At the end of the step (the transaction that writes the rows), the real table takes over the staging table's columns, key and rows.
 * This is called the swap.
 *
 * <p>In a database where DDL would commit the transaction, the swap runs right after the step's commit instead. The step records in the staging table's
 * {@link TableNote} that the staging table is filled. So if the task is killed between the commit and the swap, the next task reads that note and does the
 * swap. Task's thread only.
 */
public final class StagingTables {
    private final Statements statements;
    private final Database database;
    private final TableNotes notes;
    private final ColumnGrowth growth;

    /**
     * A rebuild that is in progress.
     *
     * @param rows the number of rows that the table had when the rebuild began
     * @param causeToArchive the reason to copy the table's old rows to an archive table, {@code NAME_old}, before the swap. If the reason is null, the rows are
     *     copied only if someone else has added rows to the table during the rebuild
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

    /**
     * Begins to rebuild a table that the sink has made: from here on, the table's new rows go to its staging table. The constraints that the sink has added are
     * dropped first. Returns false, and begins no rebuild, if the table has rows and a foreign key still refers to it.
     */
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

    /**
     * Begins a rebuild that is not part of a step. The caller ends it with {@link #accept} and {@link #settle}. Any open transaction is rolled back first,
     * since otherwise a later rollback of that transaction would also undo the creation of the staging table.
     */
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

    /** Returns where the rows for {@code wanted} go: to its staging table during a rebuild, and otherwise to {@code wanted} itself. */
    TableName redirect(TableName wanted) {
        return open.values().stream()
                .map(Rebuild::note)
                .filter(note -> note.origin().name().equals(wanted.toString()))
                .map(note -> stagingOf(note.name()))
                .findFirst()
                .orElse(wanted);
    }

    /** If {@code written} is a staging table, returns the table that it will replace. Otherwise it returns {@code written}. */
    public TableName destination(TableName written) {
        for (TableName table : open.keySet()) {
            if (stagingOf(table).toString().equalsIgnoreCase(written.toString())) {
                return table;
            }
        }
        return written;
    }

    /** If a new table is a staging table, excludes it from the database's own replication, where the database can do that. A refusal is ignored. */
    void onCreated(TableName table) {
        if (!destination(table).equals(table)) {
            statements.engine().unpublishing(table).ifPresent(statements::attempt);
        }
    }

    /**
     * Counts the rows of a table whose primary key value is missing from its staging table. All rows count as missing if the keys can't be compared: when there
     * is no staging table or no primary key, or when the key's types differ between the two tables.
     */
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

    /**
     * Ends the rebuilds just before the step's commit. It copies old rows to an archive table where needed, and marks the staging tables as filled. If the
     * database can run DDL within a transaction, it also swaps the staging tables in. Otherwise {@link #settle} does the swap after the commit.
     */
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

    /** Returns the description of the swap that moves a staging table's contents into its table; nothing if either table is missing. */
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

    /**
     * Returns the NOT NULL columns of {@code table} that stay NOT NULL in the swap, although the staging table is declared to allow null in them. A column
     * stays NOT NULL if it is not part of the old primary key, and no row of the staging table has null in it.
     */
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

    /** Finishes the rebuilds of the chosen tables. A staging table that is marked as filled is swapped in. Any other staging table is dropped with its rows. */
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
