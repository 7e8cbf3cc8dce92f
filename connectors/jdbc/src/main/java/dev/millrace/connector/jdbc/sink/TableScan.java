package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.PostgresDialect;
import dev.millrace.connector.jdbc.postgres.PostgresText;
import dev.millrace.connector.jdbc.sink.row.ColumnText;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.jdbc.sqlite.SqliteDialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads all rows of a target's table in bounded memory, on a connection of its own. One thread. */
final class TableScan implements AutoCloseable {

    private static final int FIRST_ROWS = 8;
    private static final int ROWS_MAX = 4_000;
    private static final int CHARACTERS_MAX = 2 << 20;

    private final Database database;
    private final Dialect dialect;
    private final Target target;
    private final List<String> locator;
    private final String query;
    private final Connection connection;

    /** A reader of SQLite keeps the sink from committing, so each page has its own query. */
    private final boolean hasPages;

    private @Nullable ResultSet result;
    private String afterLast = "";
    private int pageRows = FIRST_ROWS;
    private long widestRow = 1;
    private boolean hasEnded;

    /**
     * @param others the sink's tables, whose rows are not those of their parent in PostgreSQL
     * @param locates whether the values of the {@link #locator} are wanted
     */
    TableScan(Database database, ConnectionConfig config, Target target, List<TableName> others, boolean locates) {
        this.database = database;
        this.dialect = config.dialect();
        this.target = target;
        this.locator = (locates || dialect instanceof SqliteDialect) && hasLocator() ? dialect.rowLocator() : List.of();
        this.hasPages = dialect instanceof SqliteDialect && !locator.isEmpty();
        String columns = Stream.concat(target.columns().stream().map(dialect::exactValue), locator.stream())
                .collect(Collectors.joining(", "));
        this.query = "SELECT " + (columns.isEmpty() ? "1" : columns) + (isParentOf(others) ? " FROM ONLY " : " FROM ")
                + dialect.quote(target.table());
        this.connection = database.call(handle -> Database.open(config, Map.of()));
    }

    private boolean hasLocator() {
        List<String> hidden = dialect.rowLocator();
        return !hidden.isEmpty()
                && Catalog.match(hidden.get(0), target.definition().columns().keySet()) == null
                && database.call(handle -> {
                    try (Statement probe = handle.getConnection().createStatement()) {
                        return Catalog.find(handle.getConnection(), dialect, target.table(), Catalog.STORED) != null
                                && probe.execute("SELECT " + hidden.get(0) + " FROM " + dialect.quote(target.table())
                                        + " LIMIT 0");
                    } catch (SQLException e) {
                        if (dialect.isTransient(e)) {
                            throw e;
                        }
                        return false; // WITHOUT ROWID.
                    }
                });
    }

    private boolean isParentOf(List<TableName> others) {
        return dialect instanceof PostgresDialect
                && database.call(handle -> handle.select(
                                "SELECT count(*) > 0 FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE NOT c.relispartition"
                                        + " AND inhparent = CAST(? AS regclass) AND inhrelid = ANY (CAST(? AS regclass[]))",
                                dialect.quote(target.table()),
                                PostgresText.array(
                                        others.stream().map(dialect::quote).toList(), ','))
                        .mapTo(Boolean.class)
                        .one());
    }

    /** Returns the hidden columns whose values follow those of each row. */
    List<String> locator() {
        return locator;
    }

    /** Returns the next rows, as the driver has them; none at the end. */
    List<@Nullable Object[]> next() {
        return hasEnded ? List.of() : database.call(handle -> page());
    }

    @Nullable
    String[] texts(@Nullable Object[] row) {
        @Nullable String[] texts = new String[target.columns().size()];
        for (int i = 0; i < texts.length; i++) {
            Object value = row[i];
            texts[i] = value == null
                    ? null
                    : ColumnText.of(dialect, target.columns().get(i).type(), value);
        }
        return texts;
    }

    private List<@Nullable Object[]> page() throws SQLException {
        ResultSet rows = open();
        List<@Nullable Object[]> page = new ArrayList<>();
        while (page.size() < pageRows && !hasEnded) {
            hasEnded = !rows.next();
            if (!hasEnded) {
                page.add(row(rows));
            }
        }
        pageRows = (int) Math.min(Math.min(2L * pageRows, ROWS_MAX), 1 + CHARACTERS_MAX / widestRow);
        if (hasPages && !hasEnded) {
            afterLast = " WHERE _ROWID_ > " + rows.getLong(target.columns().size() + 1);
            rows.getStatement().close();
            result = null;
        } else if (!hasEnded) {
            rows.setFetchSize(pageRows);
        }
        return page;
    }

    private ResultSet open() throws SQLException {
        if (result == null) {
            // PostgreSQL's driver fetches in parts only in a transaction.
            connection.setAutoCommit(!(dialect instanceof PostgresDialect));
            Statement statement = connection.createStatement();
            statement.setFetchSize(pageRows);
            result = statement.executeQuery(hasPages ? query + afterLast + " ORDER BY _ROWID_" : query);
        }
        return result;
    }

    private @Nullable Object[] row(ResultSet rows) throws SQLException {
        List<TableColumn> columns = target.columns();
        @Nullable Object[] values = new Object[columns.size() + locator.size()];
        long width = 0;
        for (int i = 0; i < values.length; i++) {
            ColumnType.Kind kind = i < columns.size() ? columns.get(i).type().kind() : ColumnType.Kind.OTHER;
            boolean isBytes = kind == ColumnType.Kind.BYTES || kind == ColumnType.Kind.PADDED_BYTES;
            Object value = dialect instanceof SqliteDialect
                    ? rows.getObject(i + 1)
                    : isBytes ? rows.getBytes(i + 1) : rows.getString(i + 1);
            width += Integer.SIZE
                    + (value instanceof String text ? text.length() : value instanceof byte[] bytes ? bytes.length : 0);
            values[i] = value;
        }
        widestRow = Math.max(widestRow - widestRow / ROWS_MAX, width);
        return values;
    }

    @Override
    public void close() {
        database.run(handle -> connection.close());
    }
}
