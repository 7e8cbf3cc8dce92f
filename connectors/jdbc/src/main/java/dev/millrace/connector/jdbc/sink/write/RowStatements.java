package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.LongTransaction;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sink.row.ColumnarRows;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends rows by the database's bulk path, or else in the driver's batches. */
final class RowStatements {

    /** A row that the sink refuses, although the database has reported no error. */
    static final class RefusedRowException extends SQLException {

        RefusedRowException(String reason) {
            super(reason);
        }

        /**
         * Returns the error for a record in which the source has left out one column's value, and whose row is not in the table. Such a record can update a
         * stored row, which keeps its value in that column. It can't insert a row, since the value is unknown.
         */
        private static RefusedRowException missing(SinkRow row) {
            return new RefusedRowException("column '" + row.unavailable() + "' of table "
                    + row.target().table() + ", which has no such row yet, " + UnavailableValue.REASON);
        }
    }

    /** The statement that is being sent. */
    record Sent(TableName table, boolean inBulk) {}

    private record Upsert(Target target, String sql) {}

    private final Dialect dialect;
    private final Set<TableName> warned = new HashSet<>();

    /** The tables that have ignored a row without an error, as a trigger may do. The value is whether {@link #takeIgnoredRows} has reported the table. */
    private final Map<TableName, Boolean> ignoring = new ConcurrentHashMap<>();

    private final int batchSize;
    private final Database database;
    private final BulkWriter bulk;
    private final DeclaredKeys declaredKeys;
    /** The SQL of each table's last upsert. It is cached, since building the text takes about as long as sending a few rows. */
    private final Map<TableName, Upsert> upserts = new HashMap<>();

    private volatile @Nullable Sent current;
    private volatile boolean isNetted;

    /**
     * The {@link LongTransaction} in which the last rows were sent; null if they were sent outside one, or after a failure. The transaction's locks keep others
     * from altering the tables that it has written. So the bulk writer need not read those tables' definitions again for further rows of that transaction.
     */
    private volatile @Nullable LongTransaction continued;

    RowStatements(Database database, int batchSize) {
        this.database = database;
        this.dialect = database.dialect();
        this.declaredKeys = new DeclaredKeys(database.terms());
        this.batchSize = batchSize;
        this.bulk = dialect.bulkWriter();
    }

    /**
     * Sends the rows of a transaction in their order. Consecutive rows that need the same statement are sent together.
     *
     * @param plain the tables that get no bulk statements
     */
    void execute(ValueStatements statements, List<SinkRow> changes, Set<TableName> plain) throws SQLException {

        LongTransaction open = database.longTransaction();
        if (open == null || !open.equals(continued)) {
            bulk.onTransaction();
        }
        continued = open;
        if (!(changes instanceof ColumnarRows columns)) {
            sendInOrder(statements, changes, plain);
        } else if (!sendColumns(statements, columns, plain)) {
            int partRows = Math.max(batchSize, JdbcSinkConfig.BUFFER_ROWS_MAX);
            for (int from = 0; from < columns.size(); from += partRows) {
                sendInOrder(
                        statements, columns.toObjects(from, from + Math.min(partRows, columns.size() - from)), plain);
            }
        }
    }

    private void sendInOrder(ValueStatements statements, List<SinkRow> changes, Set<TableName> plain)
            throws SQLException {
        List<SinkRow> rows = isNetted ? changes : declaredKeys.mergeUpdates(statements, changes);
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size() || end - start == batchSize || !isSameStatement(rows.get(start), rows.get(end))) {
                List<SinkRow> alike = rows.subList(start, end);
                send(statements, !plain.contains(alike.get(0).target().table()), alike);
                renumber(statements, alike);
                current = null;
                database.onRows();
                start = end;
            }
        }
    }

    private boolean sendColumns(ValueStatements statements, ColumnarRows rows, Set<TableName> plain)
            throws SQLException {
        SinkRow first = rows.get(0);
        current = new Sent(first.target().table(), true);
        boolean isSent = !plain.contains(first.target().table())
                && !first.isSearched()
                && bulk.writeColumns(statements.connection(), rows);
        current = null;
        database.onRows();
        return isSent;
    }

    /**
     * Sets whether the step skips the rows that a later record supersedes. If it does, a delete may find no row because the row's insert was skipped, and an
     * insert may find a row because its delete was skipped. Neither case then causes a warning.
     */
    void setNetted(boolean netted) {
        isNetted = netted;
    }

    private void send(ValueStatements statements, boolean inBulk, List<SinkRow> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        SinkRow first = rows.get(0);
        TableName table = first.target().table();
        if (first.deletesByValues()) {
            current = new Sent(table, false);
            if (!deleteByValues(statements, rows) && !isNetted && warned.add(table)) {
                Code.UNVERIFIED.warn(
                        "Table {} lacks a row that its source has deleted; if that row was changed here, delete it by hand.",
                        database.terms().of(table));
            }
        } else if (first.action() == SinkRow.Action.RESPELL || first.action() == SinkRow.Action.DELETE_AS_SPELLED) {
            current = new Sent(table, false);
            for (List<SinkRow> group : KeySearch.byNulls(rows)) {
                KeySearch.sendBySpelling(statements, group);
            }
        } else if (rows.stream().anyMatch(SinkRow::isSearched)) {
            send(
                    statements,
                    inBulk,
                    rows.stream().filter(row -> !row.isSearched()).toList());
            for (List<SinkRow> group :
                    KeySearch.groups(rows.stream().filter(SinkRow::isSearched).toList())) {
                current = new Sent(table, false);
                send(statements, inBulk, search(statements, group));
            }
        } else {
            List<SinkRow> alike = first.action() == SinkRow.Action.UPSERT && dialect.upsertsKeyOnce()
                    ? SinkRow.lastOfEachKey(rows)
                    : rows;
            current = new Sent(table, true);
            if (!inBulk || !bulk.write(statements.connection(), alike)) {
                current = new Sent(table, false);
                executeAlike(statements, alike);
            }
        }
    }

    /**
     * Deletes rows by all their values, and returns whether all of them were found. As a rule, the list has a single delete. For a table without a key, a
     * {@link BulkWriter.Keyless} gets a longer list, with many deletes and the inserts between them.
     */
    private boolean deleteByValues(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        return (first.target().keys() == 0 && bulk instanceof BulkWriter.Keyless keyless)
                ? keyless.writeKeyless(statements.connection(), rows) >= rows.size()
                : KeySearch.deleteByValues(statements, first);
    }

    /**
     * Updates the GENERATED ALWAYS AS IDENTITY columns outside the key to the rows' values. This takes statements of its own, since the database does not let a
     * plain upsert or update set such a column.
     */
    private void renumber(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        if (first.action() != SinkRow.Action.UPSERT && first.action() != SinkRow.Action.UPDATE) {
            return;
        }
        for (TableColumn column : first.target().otherColumns()) {
            if (column.identity() && !first.target().identity().contains(column.name())) {
                for (List<SinkRow> group : KeySearch.groups(rows)) {
                    KeySearch.byKey(statements, group.get(0)).renumber(column, group);
                }
            }
        }
    }

    /**
     * Updates or deletes rows for which {@link SinkRow#isSearched} holds, finding them with a WHERE clause on their key columns. Returns the upserts that have
     * found no row, turned into inserts for the caller to send.
     */
    private List<SinkRow> search(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        var search = KeySearch.byKey(statements, first);
        if (first.action() == SinkRow.Action.DELETE) {
            search.delete(rows);
            return List.of();
        }
        KeySearch.Found found = search.find(rows);
        search.update(found.present());
        List<SinkRow> missing = found.missing();
        if (first.unavailable() != null && !missing.isEmpty()) {
            throw RefusedRowException.missing(first);
        }
        return first.action() == SinkRow.Action.UPSERT
                ? missing.stream().map(row -> row.as(SinkRow.Action.INSERT)).toList()
                : List.of();
    }

    /**
     * Returns whether a table has ignored a row without an error, as a trigger may do. The sink sees this in the driver's row counts, so it misses the case if
     * the driver joins several rows into one statement.
     *
     * <p>The result is true only once for each table. Otherwise a harmless trigger that moves every row to another table, as for partitioning, would be
     * reported again and again. Any thread.
     */
    boolean takeIgnoredRows(TableName table) {
        return ignoring.replace(table, false, true);
    }

    /** Returns the statement that has just failed, or null. */
    @Nullable
    Sent takeFailed() {
        Sent failed = current;
        current = null;
        continued = null;
        return failed;
    }

    @SuppressWarnings("ReferenceEquality") // Rows with the same columns usually share one Target.
    private boolean isSameStatement(SinkRow first, SinkRow row) {
        if (!first.deletesByValues()) {
            boolean areWhole = first.unavailable() == null && row.unavailable() == null;
            // == is not enough, since each interim row has its own Target instance.
            return row.action() == first.action()
                    && (row.target() == first.target()
                            || (areWhole && row.target().equals(first.target())));
        }
        // A Keyless writer takes deletes by values together with inserts, but runs the inserts first. An insert with a
        // key could then collide with a row that is not deleted yet, so only inserts without a key may join.
        boolean mayJoin = row.deletesByValues() || (row.action() == SinkRow.Action.INSERT && row.key() == null);
        return mayJoin
                && bulk instanceof BulkWriter.Keyless
                && first.target().keys() == 0
                && row.target().equals(first.target());
    }

    private String upsert(Target target) {
        Upsert last = upserts.get(target.table());
        if (last == null || !last.target().equals(target)) {
            last = new Upsert(target, dialect.upsert(target.table(), target.keyColumns(), target.otherColumns()));
            upserts.put(target.table(), last);
        }
        return last.sql();
    }

    private void executeAlike(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        Target target = first.target();
        List<TableColumn> columns = target.columns();
        int[] all = IntStream.range(0, columns.size()).toArray();
        switch (first.action()) {
            case INSERT, UPSERT -> {
                boolean inserts = first.action() == SinkRow.Action.INSERT;
                String sql = inserts ? dialect.insertRow(target.table(), columns) : upsert(target);
                // If a statement has changed no row, note that the table ignores rows. The exception is an upsert
                // without columns to update, which changes nothing whenever its row exists.
                if (!statements.batch(sql, all, rows)
                        && (inserts || !target.otherColumns().stream().allMatch(TableColumn::identity))) {
                    ignoring.putIfAbsent(target.table(), false);
                }
            }
            case UPDATE -> {
                var search = KeySearch.byUniqueKey(statements, target);
                if (first.unavailable() != null
                        && search.find(List.of(first)).present().isEmpty()) {
                    throw RefusedRowException.missing(first);
                }
                search.update(rows);
            }
            case DELETE -> statements.batch(dialect.delete(target.table(), target.names()), all, rows);
            default -> throw new IllegalArgumentException(first.action() + " has no plain statement");
        }
    }
}
