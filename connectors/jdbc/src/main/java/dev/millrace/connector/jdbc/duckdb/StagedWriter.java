package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;

/** Sends rows through the appender to a temporary table, and merges that into the target. The driver's batches run one statement for each row. */
final class StagedWriter implements BulkWriter {
    static final String NEEDS_MERGE = "the rows need a merge";

    private final Dialect dialect;

    /** Whether all upserts so far had new keys. An insert checks them in the index, while a merge may read all keys of the table. */
    private boolean isFilling = true;

    StagedWriter(Dialect dialect) {
        this.dialect = dialect;
    }

    @Override
    public boolean write(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow.Action action = rows.get(0).action();
        if (rows.size() == 1 || action == SinkRow.Action.UPDATE) {
            return false;
        }
        Target target = rows.get(0).target();
        Kind[] kinds = new Kind[target.columns().size()];
        var columns = new StringJoiner(", ");
        List<String> casts = new ArrayList<>();
        for (int i = 0; i < kinds.length; i++) {
            ColumnType type = target.columns().get(i).type();
            kinds[i] = needsText(type, rows, i) ? Kind.TEXT : type.kind();
            String staged = kinds[i] == Kind.WHOLE_NUMBER ? "BIGINT" : type.name();
            columns.add("c" + i + " " + (kinds[i] == Kind.TEXT ? "VARCHAR" : staged));
            casts.add("CAST(c" + i + " AS " + type.name() + ")");
        }
        String table = dialect.quote(target.table());
        String names = " (" + dialect.list(target.names()) + ") ";
        String select = "SELECT " + String.join(", ", casts) + " FROM millrace_stage";
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TEMP TABLE millrace_stage (" + columns + ")");
            append(connection.unwrap(DuckDBConnection.class), kinds, rows);
            switch (action) {
                case INSERT -> statement.execute("INSERT INTO " + table + names + select);
                case DELETE -> statement.execute("DELETE FROM " + table + " WHERE" + names + "IN (" + select + ")");
                default -> upsert(statement, "INSERT INTO " + table + names + select, target, casts);
            }
            statement.execute("DROP TABLE millrace_stage");
        }
        return true;
    }

    /** Infinity is text, and so are the keys by which a repair deletes. */
    private static boolean needsText(ColumnType type, List<SinkRow> rows, int column) {
        if (type.name().equals("TIMESTAMP")) {
            return rows.stream().anyMatch(row -> row.values()[column] instanceof String);
        }
        return DuckDbValues.isText(type) || rows.get(0).action() == SinkRow.Action.DELETE;
    }

    /** DuckDB runs ON CONFLICT as a MERGE, which would take any one of a key's rows. */
    private void upsert(Statement statement, String insert, Target target, List<String> casts) throws SQLException {
        Set<String> primaryKey = Set.copyOf(target.definition().primaryKey());
        boolean inserts = isFilling && primaryKey.equals(Set.copyOf(target.identity()));
        String key = String.join(", ", casts.subList(0, target.keys()));
        String merge = " QUALIFY rowid = max(rowid) OVER (PARTITION BY " + key + ")"
                + dialect.onConflict(target.keyColumns(), target.otherColumns());
        try {
            statement.execute(inserts ? insert : insert + merge);
        } catch (SQLException e) {
            isFilling = false; // There are no savepoints, so the whole transaction runs again.
            throw inserts && dialect.kindOf(e).isOfRecord() ? new SQLException(NEEDS_MERGE) : e;
        }
    }

    private static void append(DuckDBConnection connection, Kind[] kinds, List<SinkRow> rows) throws SQLException {
        try (DuckDBAppender appender = connection.createAppender("temp", "main", "millrace_stage")) {
            for (SinkRow row : rows) {
                appender.beginRow();
                for (int i = 0; i < kinds.length; i++) {
                    Object value = row.values()[i];
                    switch (kinds[i]) {
                        case BOOLEAN -> appender.append((Boolean) value);
                        case WHOLE_NUMBER ->
                            appender.append(value instanceof Number whole ? (Long) whole.longValue() : null);
                        case FLOAT32 -> appender.append((Float) value);
                        case FLOAT64 -> appender.append((Double) value);
                        case TIMESTAMP -> appender.append((LocalDateTime) value);
                        case BYTES -> appender.append((byte[]) value);
                        default -> appender.append(value == null ? null : DuckDbValues.text(value));
                    }
                }
                appender.endRow();
            }
            appender.flush(); // Closing would hide an error.
        } catch (ArithmeticException e) {
            throw new SQLException("a timestamp is beyond the appender's range", e);
        }
    }
}
