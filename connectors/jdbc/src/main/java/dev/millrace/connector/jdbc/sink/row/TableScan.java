package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.value.ColumnText;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads all rows of a target's table page by page, in bounded memory. It opens a connection of its own, unless {@link #sharesConnection} is set. One thread.
 */
public final class TableScan implements AutoCloseable {

    private static final int FIRST_ROWS = 8;
    private static final int ROWS_MAX = 4_000;
    private static final int CHARACTERS_MAX = 2 << 20;

    private final Database database;
    private final Dialect dialect;
    private final Target target;
    private final List<String> locator;
    private final String query;
    private final Connection connection;

    /**
     * Whether the scan uses the sink's connection in place of its own. That is needed if the caller deletes rows during the scan, in a database where the open
     * transaction of those deletes would block a second connection.
     */
    private final boolean sharesConnection;

    /** Whether each page is read by a separate query. This is needed in databases where a query that stays open would keep the sink from committing. */
    private final boolean hasPages;

    private @Nullable ResultSet result;
    private String afterLast = "";
    private int pageRows = FIRST_ROWS;
    private long widestRow = 1;
    private boolean hasEnded;

    /**
     * Prepares a scan.
     *
     * @param others the tables that the sink writes. If one of them inherits from the scanned table, as in PostgreSQL, the scan leaves out the rows of child
     *     tables
     * @param locates whether the caller will use {@link #deletes}. The scan then also reads the database's hidden row id, if there is one
     */
    public TableScan(Database database, Target target, List<TableName> others, boolean locates) {
        this.database = database;
        this.dialect = database.dialect();
        this.target = target;
        boolean blocksWriters = dialect.reading().blocksWriters();
        this.locator = (locates || blocksWriters) && hasLocator() ? dialect.rowLocator() : List.of();
        this.hasPages = blocksWriters && !locator.isEmpty();
        String columns = Stream.concat(target.columns().stream().map(dialect::exactValue), locator.stream())
                .collect(Collectors.joining(", "));
        this.query = "SELECT " + (columns.isEmpty() ? "1" : columns) + (isParentOf(others) ? " FROM ONLY " : " FROM ")
                + dialect.quote(target.table());
        this.sharesConnection = locates && blocksWriters;
        this.connection = database.call(handle ->
                sharesConnection ? handle.getConnection() : database.config().open(Map.of()));
    }

    /** Returns whether the scan can read the database's hidden row id. It can't if the table has none (WITHOUT ROWID), or a column has the id's name. */
    private boolean hasLocator() {
        List<String> hidden = dialect.rowLocator();
        return !hidden.isEmpty()
                && target.definition().isStored()
                && target.definition().column(hidden.get(0)) == null
                && database.unlessRefused(
                                () -> database.catalog().hasRow(target.table(), hidden.get(0) + " IS NOT NULL"))
                        .isPresent();
    }

    private boolean isParentOf(List<TableName> others) {
        return !target.definition().type().equals(Catalog.PARTITIONED)
                && !Collections.disjoint(others, database.catalog().children().getOrDefault(target.table(), List.of()));
    }

    /**
     * Returns a function that turns a scanned row into the delete of that row.
     *
     * @param written the columns that the sink writes, which must be the first columns of the scan
     * @param isByKey whether a delete finds its row by the key, and not by all values. It has no effect if the scan reads hidden row ids
     */
    public Function<@Nullable Object[], SinkRow> deletes(Target written, boolean isByKey) {
        Target finder = finder(written, isByKey);
        int from = locator.isEmpty() ? 0 : target.columns().size();
        return row -> delete(finder, row, from);
    }

    private SinkRow delete(Target finder, @Nullable Object[] row, int from) {
        @Nullable
        Object[] values = Arrays.copyOfRange(row, from, from + finder.columns().size());
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof String text) {
                values[i] = dialect.types().ofText(finder.columns().get(i).type(), text);
            }
        }
        return new SinkRow(SinkRow.Action.DELETE, finder, values, null);
    }

    private Target finder(Target target, boolean isByKey) {
        if (locator.isEmpty()) {
            return isByKey
                    ? new Target(
                            target.definition(),
                            target.keyColumns(),
                            target.keys(),
                            target.definition().primaryKey().isEmpty(),
                            false)
                    : new Target(target.definition(), target.columns(), 0);
        }
        var type = new ColumnType(ColumnType.Kind.OTHER, "", 0, 0, null);
        return new Target(
                target.definition(),
                locator.stream()
                        .map(name -> new TableColumn(name, type, false, false, true, false, false))
                        .toList(),
                locator.size());
    }

    /**
     * Returns the first rows. If each page needs its own query, this method reads several pages, up to a memory limit, so that a small table is read completely
     * by this one call.
     */
    public List<@Nullable Object[]> first() {
        List<@Nullable Object[]> rows = new ArrayList<>(next());
        while (!isOneState() && rows.size() * widestRow < CHARACTERS_MAX / 4) {
            rows.addAll(next());
        }
        return rows;
    }

    /** Returns whether the rest of the scan is unaffected by later commits. That is so if the scan has ended, or if it reads all rows with a single query. */
    public boolean isOneState() {
        return hasEnded || !hasPages;
    }

    /** Returns the next rows, as the driver has them; none at the end. */
    public List<@Nullable Object[]> next() {
        return hasEnded ? List.of() : database.call(handle -> page());
    }

    public @Nullable String[] texts(@Nullable Object[] row) {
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
            afterLast = " WHERE " + locator.get(0) + " > "
                    + rows.getLong(target.columns().size() + 1);
            rows.getStatement().close();
            result = null;
        } else if (!hasEnded) {
            rows.setFetchSize(pageRows);
        }
        return page;
    }

    private ResultSet open() throws SQLException {
        if (result == null) {
            if (!sharesConnection) {
                connection.setAutoCommit(!dialect.reading().needsTransaction(Connection.TRANSACTION_READ_COMMITTED));
            }
            Statement statement = connection.createStatement();
            if (sharesConnection) {
                statement.closeOnCompletion();
            }
            // Sets the session up as a source does for a user's query. The database then prints values in the same
            // formats as in the expected rows, with which the scanned rows are compared.
            for (String sql : dialect.reading().setUpSnapshot(true)) {
                statement.execute(sql);
            }
            statement.setFetchSize(pageRows);
            result = statement.executeQuery(hasPages ? query + afterLast + " ORDER BY " + locator.get(0) : query);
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
            Object value = dialect.mixesTypes()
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
        database.run(handle -> {
            if (!sharesConnection) {
                connection.close();
            } else if (result != null) {
                result.close();
            }
        });
    }
}
