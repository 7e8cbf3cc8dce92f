package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.Survey;
import dev.millrace.connector.jdbc.dialect.Transfer;
import dev.millrace.connector.jdbc.mysql.log.MySqlLog;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads MySQL and MariaDB. The session's time zone is UTC. */
record MySqlSourceDialect(SqlTypes types) implements SourceDialect {
    private static final Pattern ORDER_WITHOUT_LIMIT =
            Pattern.compile("(?is)\\bORDER\\s+BY\\b(?!.*\\b(LIMIT|FETCH|OFFSET|FOR|LOCK)\\b)");

    /** A BOOLEAN is a TINYINT(1), which may be unsigned. */
    @Override
    public @Nullable Survey survey(String expression, ColumnType type, String declaration) {
        return type.kind() == Kind.BOOLEAN && !declaration.startsWith("BIT")
                ? Survey.ofBoolean(expression + " NOT IN (0, 1)", Short.SIZE)
                : null;
    }

    /**
     * The server writes a FLOAT with six digits, and a DOUBLE with all. The drivers turn a timestamp with the day 0 into another
     * day, and pass local times through the JVM's zone, which lacks an hour each spring.
     */
    @Override
    public String selected(String expression, ColumnType type) {
        if (type.kind() == Kind.FLOAT32) {
            return expression + " * 1e0";
        }
        return type.isDated() ? asText(expression) : expression;
    }

    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        return new ColumnSize(
                ColumnSize.declaredBytes(columns, column, types.type(columns, column)), "LENGTH(" + expression + ")");
    }

    @Override
    public Transfer transfer(Connection connection) {
        return Transfer.STREAM;
    }

    /** MySQL's own driver loads a whole result with any other fetch size. */
    @Override
    public void limitFetches(Statement statement, int rows) throws SQLException {
        statement.setFetchSize(statement.getClass().getName().startsWith("com.mysql.") ? Integer.MIN_VALUE : rows);
    }

    /** The server ignores the ORDER BY of a subquery without a LIMIT. */
    @Override
    public String ordered(String query) {
        return ORDER_WITHOUT_LIMIT.matcher(query).find() ? query + "\nLIMIT " + Long.MAX_VALUE : query;
    }

    @Override
    public String asText(String expression) {
        return "CAST(" + expression + " AS CHAR)";
    }

    @Override
    public String moment(Instant instant) {
        return moment(LocalDateTime.ofInstant(instant, ZoneOffset.UTC));
    }

    @Override
    public boolean seeksByRowValue() {
        return false;
    }

    @Override
    public List<String> beginSnapshot(Connection connection) {
        return List.of("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    }

    @Override
    public boolean showsUncommittedRows() {
        return true;
    }

    @Override
    public String clockQuery() {
        return "SELECT FLOOR(UNIX_TIMESTAMP(NOW(3)) * 1000)";
    }

    /**
     * INNODB_TRX is of no use: the server does not refresh it while it is read often. TIME has whole seconds. The threads of
     * scheduled events have other commands than those of clients.
     */
    @Override
    public String openTransactionsQuery(boolean writersOnly) {
        return """
                SELECT CONCAT('a statement of connection ', ID), (TIME + 1) * 1000
                FROM information_schema.PROCESSLIST
                WHERE (COMMAND IN ('Query', 'Execute', 'Bulk_execute') OR INFO IS NOT NULL) AND ID <> CONNECTION_ID()
                  AND UPPER(COALESCE(INFO, '')) NOT REGEXP '^(SET STATEMENT [^ ]+ FOR )?SELECT'""";
    }

    /** A replica gets a transaction at its commit. MariaDB counts its replicating threads for users who can't see them. */
    @Override
    public String hiddenTransactionsQuery() {
        return """
                SELECT 'the server is a replica; connect to the primary' FROM DUAL
                WHERE CAST(@@read_only AS CHAR) NOT IN ('0', 'OFF')
                  OR EXISTS (SELECT 1 FROM information_schema.PROCESSLIST WHERE USER = 'system user' AND COMMAND <> 'Daemon')
                  /*M! OR EXISTS (SELECT 1 FROM information_schema.GLOBAL_STATUS
                                  WHERE VARIABLE_NAME = 'SLAVES_RUNNING' AND VARIABLE_VALUE <> '0') */
                UNION ALL
                SELECT 'the user lacks the PROCESS privilege; grant it' FROM DUAL WHERE NOT EXISTS (
                  SELECT 1 FROM information_schema.USER_PRIVILEGES
                  WHERE PRIVILEGE_TYPE = 'PROCESS' AND REPLACE(GRANTEE, '''', '') = CURRENT_USER())""";
    }

    @Override
    public String rowEstimateQuery() {
        return "SELECT table_rows FROM information_schema.tables WHERE table_schema = ? AND table_name = ? AND table_rows IS NOT NULL";
    }

    @Override
    public String storedBytesQuery() {
        return "SELECT data_length FROM information_schema.tables WHERE table_schema = ? AND table_name = ?";
    }

    @Override
    public String collationsQuery(List<String> columns, String from, String alias) {
        return "SELECT NULL, COLLATION(%s) FROM (SELECT 1) one LEFT JOIN (SELECT %s %s LIMIT 0) %s ON FALSE"
                .formatted(String.join("), COLLATION(", columns), String.join(", ", columns), from, alias);
    }

    /** MariaDB's driver fails on a result with MySQL's VECTOR, so a subquery turns that into bytes. */
    @Override
    public String readable(Database database, String table, Collection<TableColumn> columns) {
        Predicate<TableColumn> isVector = column -> column.type().name().startsWith("VECTOR");
        if (columns.stream().noneMatch(isVector)
                || !database.call(handle -> handle.getConnection().getMetaData().getDatabaseProductName())
                        .equals("MySQL")) {
            return table;
        }
        return columns.stream()
                .map(column -> (isVector.test(column) ? "CAST(%1$s AS BINARY) AS %1$s" : "%s")
                        .formatted(database.dialect().quote(column.name())))
                .collect(Collectors.joining(", ", "(SELECT ", " FROM " + table + ")"));
    }

    @Override
    public boolean sortsAsItCompares(ColumnType declared) {
        return declared.kind() != ColumnType.Kind.ENUM && declared.kind() != ColumnType.Kind.BITS;
    }

    @Override
    public ChangeLog log(Session session, LogOptions options) {
        return new MySqlLog(session.database().config(), session, options.mirror());
    }
}
