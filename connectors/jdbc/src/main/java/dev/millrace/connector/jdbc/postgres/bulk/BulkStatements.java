package dev.millrace.connector.jdbc.postgres.bulk;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.PostgresTypes;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sink.row.ColumnarRows;
import dev.millrace.connector.jdbc.sink.row.RowBlock;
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

    private interface Copy {
        void run() throws SQLException;
    }

    private final Dialect dialect;

    /** Whether a table was empty at its first upserts, and has got only new keys since. */
    private final Map<TableName, Boolean> filling = new HashMap<>();

    /** The tables whose blocks may have a key twice. As objects, their rows lose such repeats, and may still be copied. */
    private final Set<TableName> repeating = new HashSet<>();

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
                if (!table.takesCopy(target)
                        || !copiesNew(connection, table, rows.get(0), () -> copy(connection, table, rows))) {
                    filling.put(
                            target.table(),
                            !filling.containsKey(target.table())
                                    && !statements.meetsRow("SELECT 1 FROM " + name + " LIMIT 1", List.of()));
                    sendArrays(statements, upsert(table, target, ""), rows);
                }
            }
        }
        return true;
    }

    @Override
    public boolean writeColumns(Connection connection, ColumnarRows rows) throws SQLException {
        List<RowBlock> blocks = rows.blocks();
        SinkRow first = rows.get(0);
        Target target = first.target();
        if (rows.size() < ROWS_MIN || first.action() == SinkRow.Action.UPDATE || !hasDriver(connection)) {
            return false;
        }
        BulkTable table = table(connection, target.definition());
        if (!table.takesCopy(target) || !BinaryBlocks.fit(table.binaryTypes(target), blocks)) {
            return false;
        }
        Copy copy = () -> BinaryBlocks.send(connection, into(target), table.binaryTypes(target), blocks);
        if (first.action() == SinkRow.Action.UPSERT) {
            boolean isCopied = !repeating.contains(target.table()) && copiesNew(connection, table, first, copy);
            if (!isCopied && filling.getOrDefault(target.table(), false)) {
                repeating.add(target.table());
            }
            return isCopied;
        }
        copy.run();
        return true;
    }

    /** COPY takes the server less than half the time of an upsert. Returns false, without any change, if rows are likely to meet others, or do. */
    private boolean copiesNew(Connection connection, BulkTable table, SinkRow first, Copy copy) throws SQLException {
        Target target = first.target();
        if (!filling.getOrDefault(target.table(), false)) {
            return false;
        }
        Savepoint before = connection.setSavepoint();
        try {
            copy.run();
            connection.releaseSavepoint(before);
        } catch (SQLException e) {
            if (!dialect.kindOf(e).isOfRecord()) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
        if (probed.add(target)) {
            // Fails unless the key is unique, which COPY does not ask.
            sendArrays(new ValueStatements(connection, dialect), upsert(table, target, " LIMIT 0"), List.of(first));
        }
        return true;
    }

    private String upsert(BulkTable table, Target target, String limit) {
        return "INSERT INTO " + dialect.upsertTarget(target.table()) + " (" + dialect.list(target.names())
                + ") OVERRIDING SYSTEM VALUE " + select(table, target) + limit
                + dialect.onConflict(target.keyColumns(), target.otherColumns());
    }

    private String into(Target target) {
        return dialect.quote(target.table()) + " (" + dialect.list(target.names()) + ")";
    }

    private void copy(Connection connection, BulkTable table, List<SinkRow> rows) throws SQLException {
        Target target = rows.get(0).target();
        CopyFormats.send(connection, into(target), table.binaryTypes(target), rows);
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
