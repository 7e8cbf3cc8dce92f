package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.mysql.MySqlDialect;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes a row by all its values, or one of several equal rows. One thread at a time. */
final class DeletesByValues {

    private static final Logger LOG = LoggerFactory.getLogger(DeletesByValues.class);

    private final Dialect dialect;
    private final Set<TableName> warned = new HashSet<>();

    DeletesByValues(Dialect dialect) {
        this.dialect = dialect;
    }

    void delete(Connection connection, SinkRow row) throws SQLException {
        TableName table = row.target().table();
        StringJoiner condition = new StringJoiner(" AND ");
        List<Object> values = new ArrayList<>();
        for (int i = 0; i < row.values().length; i++) {
            TableColumn column = row.target().columns().get(i);
            Object value = row.values()[i];
            if (value == null) {
                condition.add(dialect.quote(column.name()) + " IS NULL");
                continue;
            }
            if (i < row.target().keys()) {
                for (String indexed : dialect.isKey(column, false)) {
                    condition.add(indexed);
                    values.add(value);
                }
            }
            condition.add(dialect.isSame(column));
            values.add(value);
            if (dialect instanceof MySqlDialect
                    && (column.type().kind() == ColumnType.Kind.TEXT
                            || column.type().kind() == ColumnType.Kind.PADDED_TEXT)) {
                condition.add(dialect.quote(column.name()) + " = ?"); // Its indexes serve no expression.
                values.add(value);
            }
        }
        String surplus =
                "SELECT 1 FROM " + dialect.quote(table) + " WHERE " + condition + " LIMIT 1 OFFSET " + row.equalRows();
        String delete = row.target().keys() == 0
                ? dialect.deleteOne(table, condition.toString())
                : "DELETE FROM " + dialect.quote(table) + " WHERE " + condition;
        boolean isDeleted =
                (row.equalRows() == 0 || meetsRow(connection, surplus, values)) && meetsRow(connection, delete, values);
        if (!isDeleted && warned.add(table)) {
            LOG.warn(
                    "Table {} lacks a row that its source has deleted; if that row was changed here, delete it by hand.",
                    table);
        }
    }

    private boolean meetsRow(Connection connection, String sql, List<Object> values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int parameter = 1;
            for (Object value : values) {
                statement.setObject(parameter++, dialect.types().parameter(value));
            }
            return statement.execute() ? statement.getResultSet().next() : statement.getUpdateCount() > 0;
        }
    }
}
