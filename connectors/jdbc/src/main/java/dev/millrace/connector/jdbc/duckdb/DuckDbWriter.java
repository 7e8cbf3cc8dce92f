package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sink.row.ColumnarRows;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;

/** Writes many rows with one statement. The driver's batches run one for each row. */
final class DuckDbWriter implements BulkWriter.Keyless {
    /** Runs after the batch's inserts. Counts how many equal rows its changes leave in their order, and deletes the others. */
    private static final String DELETE_BY_VALUES = """
            DELETE FROM %1$s WHERE rowid IN (
              SELECT unnest(ids[1 + list_reduce(changes, lambda n, equal: if(equal < 0, n + 1, if(n > equal, n - 1, n)), len(ids) - inserts):])
              FROM (SELECT list(id) AS ids, first(changes) AS changes, first(inserts) AS inserts
                FROM (SELECT rowid AS id, row(%2$s) AS stored FROM %1$s)
                JOIN (SELECT row(%3$s) AS given, list(equal_rows ORDER BY ordinality) AS changes, count() FILTER (equal_rows < 0) AS inserts
                  FROM millrace_batch GROUP BY given) ON stored IS NOT DISTINCT FROM given GROUP BY given))""";

    private final Dialect dialect;
    private final BatchFunction function = new BatchFunction();

    /** Whether all upserts so far had new keys. An insert checks them in the index, while a merge may read all keys of the table. */
    private boolean isFilling = true;

    /** Whether an insert has failed. As objects, rows lose their repeated keys, and may still be inserted. */
    private boolean mayRepeatKeys;

    DuckDbWriter(Dialect dialect) {
        this.dialect = dialect;
    }

    @Override
    public boolean write(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow.Action action = rows.get(0).action();
        Target target = rows.get(0).target();
        String table = dialect.upsertTarget(target.table());
        String names = " (" + dialect.list(target.names()) + ") ";
        String select = "SELECT " + list(target.columns(), (column, value) -> value) + " FROM millrace_batch";
        switch (action) {
            case INSERT -> function.execute(connection, "INSERT INTO " + table + names + select, rows);
            case UPSERT -> upsert(connection, "INSERT INTO " + table + names + select, rows);
            case DELETE ->
                function.execute(connection, "DELETE FROM " + table + " WHERE" + names + "IN (" + select + ")", rows);
            default -> {}
        }
        return action != SinkRow.Action.UPDATE;
    }

    /** The table function reads each row once, so no row has to stay in memory. */
    @Override
    public boolean writeColumns(Connection connection, ColumnarRows rows) throws SQLException {
        return !(isFilling && mayRepeatKeys) && write(connection, rows);
    }

    /** DuckDB runs ON CONFLICT as a MERGE, which would take any one of a key's rows. */
    private void upsert(Connection connection, String insert, List<SinkRow> rows) throws SQLException {
        Target target = rows.get(0).target();
        Set<String> primaryKey = Set.copyOf(target.definition().primaryKey());
        boolean inserts = isFilling && rows.size() > 1 && primaryKey.equals(Set.copyOf(target.identity()));
        String key = list(target.keyColumns(), (column, value) -> value);
        String merge = " QUALIFY ordinality = max(ordinality) OVER (PARTITION BY " + key + ")"
                + dialect.onConflict(target.keyColumns(), target.otherColumns());
        try {
            function.execute(connection, inserts ? insert : insert + merge, rows);
        } catch (SQLException e) {
            isFilling &= rows instanceof ColumnarRows;
            mayRepeatKeys = true; // There are no savepoints, so the whole transaction runs again, as after a conflict.
            throw inserts && dialect.kindOf(e).isOfRecord() ? new SQLException("the rows need a merge", "40001") : e;
        }
    }

    @Override
    public int writeKeyless(Connection connection, List<SinkRow> rows) throws SQLException {
        Target target = rows.get(0).target();
        if (target.definition().column("rowid") != null) {
            throw new SQLException("a column named rowid keeps DuckDB from finding rows; rename it, or add a key");
        }
        var inserts = rows.stream().filter(row -> !row.deletesByValues()).toList();
        if (!inserts.isEmpty()) {
            write(connection, inserts);
        }
        String sql = DELETE_BY_VALUES.formatted(
                dialect.quote(target.table()),
                list(target.columns(), (column, value) -> DuckDbDialect.exact(column, dialect.quote(column.name()))),
                list(target.columns(), DuckDbDialect::exact));
        return inserts.size() + function.execute(connection, sql, rows);
    }

    /** Lists an expression for each column, made from the column and the SQL for its value in the batch. */
    private static String list(List<TableColumn> columns, BiFunction<TableColumn, String, String> expression) {
        var list = new StringJoiner(", ");
        for (int i = 0; i < columns.size(); i++) {
            TableColumn column = columns.get(i);
            String type = column.type().name();
            list.add(expression.apply(
                    column, (type.equals("BLOB") ? "from_base64(c%s)" : "c%s::%s").formatted(i, type)));
        }
        return list.toString();
    }
}
