package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.sink.row.Row;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.values.UnavailableValue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends rows in the driver's batches: their values are ready for it, and Jdbi would look up a converter for each one. */
final class RowStatements {

    /** A row that lacks a value would have to be inserted. */
    static final class MissingRowException extends SQLException {
        private MissingRowException(Row row) {
            super("column '" + row.unavailable() + "' of table " + row.target().table()
                    + ", which has no such row yet, " + UnavailableValue.REASON);
        }
    }

    private final Dialect dialect;
    private final int batchSize;
    private volatile @Nullable TableName current;

    RowStatements(Dialect dialect, int batchSize) {
        this.dialect = dialect;
        this.batchSize = batchSize;
    }

    /** Sends rows in their order, and neighbours with the same statement together. */
    void execute(Connection connection, List<Row> rows) throws SQLException {
        int start = 0;
        for (int end = 1; end <= rows.size(); end++) {
            if (end == rows.size() || end - start == batchSize || !isSameStatement(rows.get(start), rows.get(end))) {
                current = rows.get(start).target().table();
                executeAlike(connection, rows.subList(start, end));
                current = null;
                start = end;
            }
        }
    }

    /** Returns the table of the statement that has just failed, or null. */
    @Nullable
    TableName takeFailedTable() {
        TableName failed = current;
        current = null;
        return failed;
    }

    @SuppressWarnings("ReferenceEquality") // Rows of one shape share their target.
    private static boolean isSameStatement(Row first, Row row) {
        return row.target() == first.target() && row.action() == first.action();
    }

    private void executeAlike(Connection connection, List<Row> rows) throws SQLException {
        Row first = rows.get(0);
        Target target = first.target();
        List<TableColumn> columns = target.columns();
        int[] all = IntStream.range(0, columns.size()).toArray();
        switch (first.action()) {
            case INSERT -> batch(connection, dialect.insertRow(target.table(), columns), all, rows);
            case UPSERT ->
                batch(
                        connection,
                        dialect.upsert(
                                target.table(),
                                columns.subList(0, target.keys()),
                                columns.subList(target.keys(), columns.size())),
                        all,
                        dialect.upsertsKeyOnce() ? lastOfEachKey(rows) : rows);
            case UPDATE -> update(connection, rows);
            case DELETE -> batch(connection, dialect.delete(target.table(), target.names()), all, rows);
        }
    }

    private void update(Connection connection, List<Row> rows) throws SQLException {
        Row first = rows.get(0);
        Target target = first.target();
        List<String> keys = target.identity();
        List<String> others = target.columns().stream()
                .filter(column -> !column.identity() && !keys.contains(column.name()))
                .map(TableColumn::name)
                .toList();
        if (first.unavailable() != null && !exists(connection, first)) {
            throw new MissingRowException(first);
        }
        if (!others.isEmpty()) {
            int[] order = Stream.concat(others.stream(), keys.stream())
                    .mapToInt(target::indexOf)
                    .toArray();
            batch(connection, dialect.update(target.table(), keys, others), order, rows);
        }
    }

    /** Drivers differ in what they count as an updated row. */
    private boolean exists(Connection connection, Row row) throws SQLException {
        List<Object> key = Objects.requireNonNull(row.key()).values();
        try (PreparedStatement query = connection.prepareStatement(
                dialect.exists(row.target().table(), row.target().identity(), 1))) {
            for (int i = 0; i < key.size(); i++) {
                query.setObject(i + 1, key.get(i));
            }
            try (ResultSet found = query.executeQuery()) {
                return found.next() && found.getBoolean(1);
            }
        }
    }

    private static void batch(Connection connection, String sql, int[] columns, Collection<Row> rows)
            throws SQLException {
        try (PreparedStatement batch = connection.prepareStatement(sql)) {
            for (Row row : rows) {
                for (int i = 0; i < columns.length; i++) {
                    batch.setObject(i + 1, row.values()[columns[i]]);
                }
                batch.addBatch();
            }
            batch.executeBatch();
        }
    }

    /** The last upsert of a key decides about its row. */
    private static Collection<Row> lastOfEachKey(List<Row> rows) {
        int keys = rows.get(0).target().keys();
        Map<List<?>, Row> last = new LinkedHashMap<>();
        for (Row row : rows) {
            last.put(Arrays.asList(row.values()).subList(0, keys), row);
        }
        return last.values();
    }
}
