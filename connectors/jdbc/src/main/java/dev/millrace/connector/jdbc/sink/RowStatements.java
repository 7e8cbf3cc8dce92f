package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.bulk.BulkStatements;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.UnavailableValue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends rows in bulk statements, or else in the driver's batches: their values are ready for it, and Jdbi would look up a
 * converter for each one.
 */
final class RowStatements {

    /** A row that the sink refuses, although the database has reported no error. */
    static final class RefusedRowException extends SQLException {

        RefusedRowException(String reason) {
            super(reason);
        }

        /** A row that lacks a value would have to be inserted. */
        private static RefusedRowException missing(SinkRow row) {
            return new RefusedRowException("column '" + row.unavailable() + "' of table "
                    + row.target().table() + ", which has no such row yet, " + UnavailableValue.REASON);
        }
    }

    /** The statement that is being sent. */
    record Sent(TableName table, boolean inBulk) {}

    private final Dialect dialect;
    private final Map<TableName, Boolean> filling = new HashMap<>();
    private final int batchSize;
    private final Runnable onAnswer;
    private final DeletesByValues byValues;
    private final DeclaredKeys declaredKeys;
    private volatile @Nullable Sent current;

    /** @param onAnswer tells a long transaction from a database that hangs */
    RowStatements(Dialect dialect, int batchSize, Runnable onAnswer) {
        this.onAnswer = onAnswer;
        this.dialect = dialect;
        this.batchSize = batchSize;
        this.byValues = new DeletesByValues(dialect);
        this.declaredKeys = new DeclaredKeys(dialect);
    }

    /**
     * Sends the rows of a transaction in their order, and neighbours with the same statement together.
     *
     * @param plain the tables that get no bulk statements
     */
    void execute(Connection connection, List<SinkRow> changes, Set<TableName> plain) throws SQLException {
        List<SinkRow> rows = declaredKeys.mergeUpdates(connection, changes);
        BulkStatements bulk =
                rows.size() < BulkStatements.ROWS_MIN ? null : BulkStatements.of(connection, dialect, filling);
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size() || end - start == batchSize || !isSameStatement(rows.get(start), rows.get(end))) {
                List<SinkRow> alike = rows.subList(start, end);
                send(connection, plain.contains(alike.get(0).target().table()) ? null : bulk, alike);
                renumber(connection, alike);
                current = null;
                onAnswer.run();
                start = end;
            }
        }
    }

    private void send(Connection connection, @Nullable BulkStatements bulk, List<SinkRow> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        SinkRow first = rows.get(0);
        TableName table = first.target().table();
        if (first.deletesByValues()) {
            current = new Sent(table, false);
            for (SinkRow row : rows) {
                byValues.delete(connection, row);
            }
        } else if (rows.stream().anyMatch(SinkRow::isSearched)) {
            send(
                    connection,
                    bulk,
                    rows.stream().filter(row -> !row.isSearched()).toList());
            for (List<SinkRow> group :
                    KeySearch.groups(rows.stream().filter(SinkRow::isSearched).toList())) {
                current = new Sent(table, false);
                send(connection, bulk, search(connection, group));
            }
        } else {
            List<SinkRow> alike = first.action() == SinkRow.Action.UPSERT && dialect.upsertsKeyOnce()
                    ? SinkRow.lastOfEachKey(rows)
                    : rows;
            current = new Sent(table, true);
            if (bulk == null || alike.size() < BulkStatements.ROWS_MIN || !bulk.execute(alike)) {
                current = new Sent(table, false);
                executeAlike(connection, alike);
            }
        }
    }

    /** Updates the identity columns that are not in the key. A plain upsert or update may not set them. */
    private void renumber(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        if (first.action() == SinkRow.Action.INSERT || first.action() == SinkRow.Action.DELETE) {
            return;
        }
        for (TableColumn column : first.target().otherColumns()) {
            if (column.identity() && !first.target().identity().contains(column.name())) {
                for (List<SinkRow> group : KeySearch.groups(rows)) {
                    new KeySearch(dialect, group.get(0)).renumber(connection, column, group);
                }
            }
        }
    }

    /** Changes the rows that exist, and returns the inserts that are left. */
    private List<SinkRow> search(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        var search = new KeySearch(dialect, first);
        if (first.action() == SinkRow.Action.DELETE) {
            search.delete(connection, rows);
            return List.of();
        }
        List<SinkRow> missing = search.update(connection, rows);
        if (first.unavailable() != null && !missing.isEmpty()) {
            throw RefusedRowException.missing(first);
        }
        return first.action() == SinkRow.Action.UPSERT
                ? missing.stream().map(row -> row.as(SinkRow.Action.INSERT)).toList()
                : List.of();
    }

    /** Returns the statement that has just failed, or null. */
    @Nullable
    Sent takeFailed() {
        Sent failed = current;
        current = null;
        return failed;
    }

    @SuppressWarnings("ReferenceEquality") // Rows of one shape share their target.
    private static boolean isSameStatement(SinkRow first, SinkRow row) {
        return row.target() == first.target() && row.action() == first.action();
    }

    private void executeAlike(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        Target target = first.target();
        List<TableColumn> columns = target.columns();
        int[] all = IntStream.range(0, columns.size()).toArray();
        switch (first.action()) {
            case INSERT -> batch(connection, dialect, dialect.insertRow(target.table(), columns), all, rows);
            case UPSERT ->
                batch(
                        connection,
                        dialect,
                        dialect.upsert(target.table(), target.keyColumns(), target.otherColumns()),
                        all,
                        rows);
            case UPDATE -> update(connection, rows);
            case DELETE -> batch(connection, dialect, dialect.delete(target.table(), target.names()), all, rows);
        }
    }

    private void update(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        Target target = first.target();
        List<String> keys = target.identity();
        List<String> others = target.columns().stream()
                .filter(column -> !column.identity() && !keys.contains(column.name()))
                .map(TableColumn::name)
                .toList();
        // Drivers differ in what they count as an updated row.
        if (first.unavailable() != null
                && !exists(connection, dialect, target.table(), keys, Objects.requireNonNull(first.key()))) {
            throw RefusedRowException.missing(first);
        }
        if (!others.isEmpty()) {
            int[] order = Stream.concat(others.stream(), keys.stream())
                    .mapToInt(target::indexOf)
                    .toArray();
            batch(connection, dialect, dialect.update(target.table(), keys, others), order, rows);
        }
    }

    static boolean exists(Connection connection, Dialect dialect, TableName table, List<String> columns, Key wanted)
            throws SQLException {
        List<Object> key = wanted.values();
        try (PreparedStatement query = connection.prepareStatement(dialect.exists(table, columns, 1))) {
            for (int i = 0; i < key.size(); i++) {
                query.setObject(i + 1, dialect.types().parameter(key.get(i)));
            }
            try (ResultSet found = query.executeQuery()) {
                return found.next() && found.getBoolean(1);
            }
        }
    }

    static void batch(Connection connection, Dialect dialect, String sql, int[] columns, List<SinkRow> rows)
            throws SQLException {
        try (PreparedStatement batch = connection.prepareStatement(sql)) {
            for (SinkRow row : rows) {
                for (int i = 0; i < columns.length; i++) {
                    batch.setObject(i + 1, dialect.types().parameter(row.values()[columns[i]]));
                }
                batch.addBatch();
            }
            batch.executeBatch();
        }
    }
}
