package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs statements whose parameters are the values of rows. It uses plain JDBC and not Jdbi, since Jdbi would look up a converter for each value, although the
 * values are already converted for the driver.
 */
public record ValueStatements(Connection connection, Dialect dialect) {

    /**
     * Runs a statement once for each row, in one JDBC batch. {@code columns} has, for each parameter, the index of its value in the row. Returns false if the
     * driver reports that any of the executions has changed no row.
     */
    public boolean batch(String sql, int[] columns, List<SinkRow> rows) throws SQLException {
        SqlTypes types = dialect.types();
        try (PreparedStatement batch = connection.prepareStatement(sql)) {
            for (SinkRow row : rows) {
                for (int i = 0; i < columns.length; i++) {
                    batch.setObject(i + 1, types.parameter(row.values()[columns[i]]));
                }
                batch.addBatch();
            }
            return IntStream.of(batch.executeBatch()).noneMatch(count -> count == 0);
        }
    }

    /** Returns whether a statement has found or changed a row. */
    public boolean meetsRow(String sql, List<?> values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            return execute(statement, values) ? statement.getResultSet().next() : statement.getUpdateCount() > 0;
        }
    }

    /** Runs a query whose result is a single value, and returns that value as text; empty for NULL. */
    public Optional<String> text(String sql, Object... values) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            return Optional.ofNullable(onlyRow(query, Arrays.asList(values)).getString(1));
        }
    }

    /** Tests a WHERE clause with several lists of parameters, in a single query. Bit i of the result is set if the table has a row that matches list i. */
    public BitSet exist(TableName table, String where, List<? extends List<?>> keys) throws SQLException {
        String exists = "EXISTS (SELECT 1 FROM " + dialect.quote(table) + where + ")";
        String sql = "SELECT " + String.join(", ", Collections.nCopies(keys.size(), exists));
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            ResultSet answers =
                    onlyRow(query, keys.stream().flatMap(List::stream).toList());
            BitSet found = new BitSet();
            for (int i = 0; i < keys.size(); i++) {
                found.set(i, answers.getBoolean(i + 1));
            }
            return found;
        }
    }

    private ResultSet onlyRow(PreparedStatement query, List<?> values) throws SQLException {
        execute(query, values);
        ResultSet result = query.getResultSet();
        result.next();
        return result;
    }

    private boolean execute(PreparedStatement statement, List<?> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, dialect.types().parameter(values.get(i)));
        }
        return statement.execute();
    }
}
