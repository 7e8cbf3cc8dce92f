package dev.millrace.connector.jdbc.postgres.bulk;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.PostgresTypes;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * COPY and statements with arrays. They store each value as a parameter would be stored. They need no further right
 * and leave nothing in the session, so they work behind a pooler. Each transaction looks at its tables again, since COPY would
 * silently ignore a rule that is added while the sink runs.
 */
public final class BulkStatements implements BulkWriter {

    /** Fewer rows don't pay for the further round trips. */
    private static final int ROWS_MIN = 100;

    private final Dialect dialect;

    /** Whether a table was empty at its first upserts, and has got only new keys since. */
    private final Map<TableName, Boolean> filling = new HashMap<>();

    /** By definition, since a transaction may alter a table that it has created. */
    private final Map<Catalog.Table, BulkTable> tables = new HashMap<>();

    /** The targets whose key this transaction has found to be unique. */
    private final Set<Target> probed = new HashSet<>();

    public BulkStatements(Dialect dialect) {
        this.dialect = dialect;
    }

    @Override
    public void onTransaction() {
        tables.clear();
        probed.clear();
    }

    /** Users may have removed the driver from the plugin. */
    public static boolean hasDriver(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(Class.forName("org.postgresql.PGConnection"));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    @Override
    public boolean write(Connection connection, List<SinkRow> rows) throws SQLException {
        SinkRow.Action action = rows.get(0).action();
        // Of two updates whose keys are equal only to the database, a join would apply any one.
        if (rows.size() < ROWS_MIN || action == SinkRow.Action.UPDATE || !hasDriver(connection)) {
            return false;
        }
        Target target = rows.get(0).target();
        BulkTable table = table(connection, target.definition());
        if (action == SinkRow.Action.INSERT ? !table.takesCopy(target) : !table.takesArrays(target)) {
            return false;
        }
        var statements = new ValueStatements(connection, dialect);
        String name = dialect.quote(target.table());
        String columns = "(" + dialect.list(target.names()) + ")";
        switch (action) {
            case INSERT -> copy(connection, table, rows);
            case DELETE ->
                sendArrays(
                        statements,
                        "DELETE FROM " + name + " WHERE " + columns + " IN (" + select(table, target) + ")",
                        rows);
            default -> {
                String insert = "INSERT INTO " + dialect.upsertTarget(target.table()) + " " + columns
                        + " OVERRIDING SYSTEM VALUE " + select(table, target);
                String onConflict = dialect.onConflict(target.keyColumns(), target.otherColumns());
                if (table.takesCopy(target)
                        && filling.getOrDefault(target.table(), false)
                        && copiesNew(connection, table, rows)) {
                    if (probed.add(target)) {
                        // Fails unless the key is unique, which COPY does not ask.
                        sendArrays(statements, insert + " LIMIT 0" + onConflict, rows.subList(0, 1));
                    }
                } else {
                    filling.put(
                            target.table(),
                            !filling.containsKey(target.table())
                                    && !statements.meetsRow("SELECT 1 FROM " + name + " LIMIT 1", List.of()));
                    sendArrays(statements, insert + onConflict, rows);
                }
            }
        }
        return true;
    }

    /** COPY takes the server less than half the time of an upsert. Returns false, without any change, if a row meets another. */
    private boolean copiesNew(Connection connection, BulkTable table, List<SinkRow> rows) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            copy(connection, table, rows);
            connection.releaseSavepoint(before);
            return true;
        } catch (SQLException e) {
            if (!dialect.kindOf(e).isOfRecord()) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
    }

    private void copy(Connection connection, BulkTable table, List<SinkRow> rows) throws SQLException {
        Target target = rows.get(0).target();
        String into = dialect.quote(target.table()) + " (" + dialect.list(target.names()) + ")";
        CopyFormats.send(connection, into, table.binaryTypes(target), rows);
    }

    private BulkTable table(Connection connection, Catalog.Table definition) throws SQLException {
        BulkTable table = tables.get(definition);
        if (table == null) {
            table = BulkTable.read(connection, dialect.quote(definition.name()));
            tables.put(definition, table);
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

    private static void sendArrays(ValueStatements statements, String sql, List<SinkRow> rows) throws SQLException {
        List<String> arrays = IntStream.range(0, rows.get(0).values().length)
                .mapToObj(i -> rows.stream().map(row -> row.values()[i]).toList())
                .map(values -> PostgresTypes.array(values, ','))
                .toList();
        statements.meetsRow(sql, arrays);
    }
}
