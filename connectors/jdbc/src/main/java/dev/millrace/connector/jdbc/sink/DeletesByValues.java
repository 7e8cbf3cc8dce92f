package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.sink.row.Row;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes one of the equal rows of a table without a key. The database searches the table for each. One thread at a time. */
final class DeletesByValues {

    private static final Logger LOG = LoggerFactory.getLogger(DeletesByValues.class);

    private final Dialect dialect;
    private final Set<TableName> warned = new HashSet<>();

    DeletesByValues(Dialect dialect) {
        this.dialect = dialect;
    }

    void delete(Connection connection, Row row) throws SQLException {
        TableName table = row.target().table();
        StringJoiner condition = new StringJoiner(" AND ");
        for (int i = 0; i < row.values().length; i++) {
            TableColumn column = row.target().columns().get(i);
            condition.add(row.values()[i] == null ? dialect.quote(column.name()) + " IS NULL" : dialect.isSame(column));
        }
        String surplus =
                "SELECT 1 FROM " + dialect.quote(table) + " WHERE " + condition + " LIMIT 1 OFFSET " + row.equalRows();
        boolean isDeleted = (row.equalRows() == 0 || meetsRow(connection, surplus, row))
                && meetsRow(connection, dialect.deleteOne(table, condition.toString()), row);
        if (!isDeleted && warned.add(table)) {
            LOG.warn(
                    "Table {} has no key, and lacks a row that its source has deleted; if that row was changed here, delete it by hand.",
                    table);
        }
    }

    private boolean meetsRow(Connection connection, String sql, Row row) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int parameter = 1;
            for (Object value : row.values()) {
                if (value != null) {
                    statement.setObject(parameter++, dialect.types().parameter(value));
                }
            }
            return statement.execute() ? statement.getResultSet().next() : statement.getUpdateCount() > 0;
        }
    }
}
