package dev.millrace.connector.jdbc.postgres.bulk;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.PostgresDialect;
import dev.millrace.connector.jdbc.postgres.PostgresText;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The bulk statements of one transaction. They store each value as a parameter would be stored. They need no further right
 * and leave nothing in the session, so they work behind a pooler. Each transaction looks at its tables again, since COPY would
 * silently ignore a rule that is added while the sink runs.
 */
public final class BulkStatements {

    /** Fewer rows don't pay for the further round trips. */
    public static final int ROWS_MIN = 100;

    private final Connection connection;
    private final Dialect dialect;
    private final Map<TableName, Boolean> filling;
    private final Map<TableName, BulkTable> tables = new HashMap<>();

    private BulkStatements(Connection connection, Dialect dialect, Map<TableName, Boolean> filling) {
        this.filling = filling;
        this.connection = connection;
        this.dialect = dialect;
    }

    /**
     * Returns null for another database or driver.
     *
     * @param filling lasts as long as the task: whether a table was empty at its first upserts, and has got only new keys since
     */
    public static @Nullable BulkStatements of(Connection connection, Dialect dialect, Map<TableName, Boolean> filling)
            throws SQLException {
        return dialect instanceof PostgresDialect && hasDriver(connection)
                ? new BulkStatements(connection, dialect, filling)
                : null;
    }

    /** Users may have removed the driver from the plugin. */
    private static boolean hasDriver(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(Class.forName("org.postgresql.PGConnection"));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /**
     * Sends rows with one target and action. Returns false if they need plain statements.
     *
     * @param rows upserts with each key once
     */
    public boolean execute(List<SinkRow> rows) throws SQLException {
        SinkRow.Action action = rows.get(0).action();
        if (action == SinkRow.Action.UPDATE) {
            // Of two rows whose keys are equal only to the database, a join would apply any one.
            return false;
        }
        Target target = rows.get(0).target();
        BulkTable table = table(target.table());
        if (action == SinkRow.Action.INSERT ? !table.takesCopy(target) : !table.takesArrays(target)) {
            return false;
        }
        String name = dialect.quote(target.table());
        String columns = target.names().stream().map(dialect::quote).collect(Collectors.joining(", ", "(", ")"));
        switch (action) {
            case INSERT -> copy(table.binaryCopy(target), name + " " + columns, rows);
            case DELETE ->
                sendArrays("DELETE FROM " + name + " WHERE " + columns + " IN (" + select(table, target) + ")", rows);
            default -> {
                String insert =
                        "INSERT INTO " + name + " " + columns + " OVERRIDING SYSTEM VALUE " + select(table, target);
                String onConflict = dialect.onConflict(target.keyColumns(), target.otherColumns());
                if (table.takesCopy(target)
                        && filling.getOrDefault(target.table(), false)
                        && copiesNew(table.binaryCopy(target), name + " " + columns, rows)) {
                    // Fails unless the key is unique, which COPY does not ask.
                    sendArrays(insert + " LIMIT 0" + onConflict, rows.subList(0, 1));
                } else {
                    filling.put(target.table(), !filling.containsKey(target.table()) && isEmpty(name));
                    sendArrays(insert + onConflict, rows);
                }
            }
        }
        return true;
    }

    private boolean isEmpty(String table) throws SQLException {
        try (PreparedStatement any = connection.prepareStatement("SELECT 1 FROM " + table + " LIMIT 1")) {
            return !any.executeQuery().next();
        }
    }

    /** COPY takes the server less than half the time of an upsert. Returns false, without any change, if a row meets another. */
    private boolean copiesNew(@Nullable BinaryCopy binary, String into, List<SinkRow> rows) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            copy(binary, into, rows);
            connection.releaseSavepoint(before);
            return true;
        } catch (SQLException e) {
            if (!dialect.isOfRecord(e)) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
    }

    private void copy(@Nullable BinaryCopy binary, String into, List<SinkRow> rows) throws SQLException {
        if (binary != null && binary.takes(rows)) {
            binary.send(connection, into, rows);
        } else {
            TextCopy.send(connection, into, rows);
        }
    }

    private BulkTable table(TableName name) throws SQLException {
        BulkTable table = tables.get(name);
        if (table == null) {
            table = BulkTable.read(connection, dialect.quote(name));
            tables.put(name, table);
        }
        return table;
    }

    /** Returns a query that turns an array for each column into rows, in their order. */
    private static String select(BulkTable table, Target target) {
        return target.columns().stream()
                .map(column -> unnest(table, column))
                .collect(Collectors.joining(", ", "SELECT ", ""));
    }

    private static String unnest(BulkTable table, TableColumn column) {
        BulkTable.Type type = table.type(column);
        return type.hasArray()
                ? "unnest(CAST(? AS " + type.name() + "[]))"
                : "CAST(unnest(CAST(? AS text[])) AS " + type.name() + ")";
    }

    private void sendArrays(String sql, List<SinkRow> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int column = 0; column < rows.get(0).values().length; column++) {
                List<@Nullable Object> values = new ArrayList<>(rows.size());
                for (SinkRow row : rows) {
                    values.add(row.values()[column]);
                }
                statement.setString(column + 1, PostgresText.array(values, ','));
            }
            statement.execute();
        }
    }
}
