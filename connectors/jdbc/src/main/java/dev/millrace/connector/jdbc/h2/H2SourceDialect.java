package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.Transfer;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/** Reads H2. */
record H2SourceDialect(SqlTypes types) implements SourceDialect {

    /** A second statement, functions that reach files or other databases, and escapes that could spell their names. */
    private static final Pattern RUNNING_CODE =
            Pattern.compile(";|U&|FILE_READ|FILE_WRITE|CSVREAD|CSVWRITE|LINK_SCHEMA");

    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        ColumnType type = types.type(columns, column);
        String text = "CHAR_LENGTH(" + asText(expression) + ")";
        String sql = switch (columns.getColumnType(column)) {
            case Types.ARRAY -> text + " + CARDINALITY(" + expression + ") * " + ColumnSize.ELEMENT_BYTES;
            case Types.VARCHAR, Types.CLOB -> "CHAR_LENGTH(" + expression + ")";
            default -> type.kind() == Kind.BYTES ? "OCTET_LENGTH(" + expression + ")" : text;
        };
        return new ColumnSize(ColumnSize.declaredBytes(columns, column, type), sql);
    }

    @Override
    public Transfer transfer(Connection connection) throws SQLException {
        return connection.unwrap(JdbcConnection.class).getSession().isRemote() ? Transfer.BATCHES : Transfer.IN_PROCESS;
    }

    @Override
    public String rowIdQuery() {
        return "SELECT '_ROWID_' FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ?"
                + " AND TABLE_TYPE = 'BASE TABLE' AND STORAGE_TYPE = 'CACHED'";
    }

    /** H2 collects a result on the heap unless it is lazy. A lazy result is consistent only within a snapshot. */
    @Override
    public void isolate(Connection connection, int isolation) throws SQLException {
        connection.setTransactionIsolation(isolation);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LAZY_QUERY_EXECUTION " + (needsTransaction(isolation) ? 1 : 0));
        }
    }

    @Override
    public List<String> beginSnapshot(Connection connection) {
        return List.of("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SNAPSHOT");
    }

    /** H2 converts the text to the column's type, and refuses a time of day. */
    @Override
    public String day(LocalDateTime time) {
        return time.toLocalDate().toString();
    }

    @Override
    public boolean showsUncommittedRows() {
        return true;
    }

    @Override
    public String openTransactionsQuery(boolean writersOnly) {
        return """
                SELECT CONCAT('the statement of session ', SESSION_ID, ' from ', EXECUTING_STATEMENT_START), NULL
                FROM INFORMATION_SCHEMA.SESSIONS WHERE UPPER(EXECUTING_STATEMENT) NOT LIKE 'SELECT%'""";
    }

    @Override
    public String hiddenTransactionsQuery() {
        return "SELECT 'the user is no administrator; connect as one' FROM INFORMATION_SCHEMA.USERS"
                + " WHERE USER_NAME = CURRENT_USER AND NOT IS_ADMIN";
    }

    @Override
    public @Nullable String runningCode(String query) {
        Matcher found = RUNNING_CODE.matcher(query.toUpperCase(Locale.ROOT));
        return found.find() ? found.group() : null;
    }
}
