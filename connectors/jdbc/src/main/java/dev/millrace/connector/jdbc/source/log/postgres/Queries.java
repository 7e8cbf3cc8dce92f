package dev.millrace.connector.jdbc.source.log.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs statements on one connection, and reads all values as text. It never connects again: the next server may be another one. A
 * connection for replication takes none of the calls that a pool or Jdbi makes by itself.
 */
record Queries(Connection connection) {

    /** Returns the rows, with empty text for null. */
    List<List<String>> rows(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            if (statement.execute()) {
                for (ResultSet result = statement.getResultSet(); result.next(); ) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }

    List<String> column(String sql, Object... parameters) throws SQLException {
        return rows(sql, parameters).stream().map(row -> row.get(0)).toList();
    }

    /** Returns the first value; empty text without one. */
    String value(String sql, Object... parameters) throws SQLException {
        return column(sql, parameters).stream().findFirst().orElse("");
    }

    boolean holds(String condition, Object... parameters) throws SQLException {
        return !rows("SELECT 1 WHERE " + condition, parameters).isEmpty();
    }

    void run(String sql, Object... parameters) throws SQLException {
        rows(sql, parameters);
    }
}
