package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.LooseValues;
import dev.millrace.connector.jdbc.dialect.ResultType;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SpecialDate;
import dev.millrace.connector.jdbc.dialect.Survey;
import dev.millrace.connector.jdbc.dialect.Transfer;
import dev.millrace.connector.jdbc.dialect.ValueKind;
import dev.millrace.connector.jdbc.mysql.log.MySqlLog;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads MySQL and MariaDB. The session's time zone is UTC. */
final class MySqlSourceDialect implements SourceDialect {

    private static final int UNSIGNED_BIGINT_DIGITS = 20;

    private static final Pattern ZERO_DATE = Pattern.compile("[-0 :.]+");
    private static final Pattern ORDER_WITHOUT_LIMIT =
            Pattern.compile("(?is)\\bORDER\\s+BY\\b(?!.*\\b(LIMIT|FETCH|OFFSET|FOR|LOCK)\\b)");

    /** By default, MySQL refuses to compare with the zero dates that old tables hold. */
    @Override
    public List<String> setUp() {
        return List.of(
                "SET SESSION sql_mode = REPLACE(REPLACE(@@sql_mode, 'NO_ZERO_DATE', ''), 'NO_ZERO_IN_DATE', '')");
    }

    @Override
    public ResultType type(ResultSetMetaData columns, int column) throws SQLException {
        String name = columns.getColumnTypeName(column).toUpperCase(Locale.ROOT);
        int precision = columns.getPrecision(column);
        return name.equals("BIGINT UNSIGNED")
                ? ResultType.of(ValueKind.DECIMAL, UNSIGNED_BIGINT_DIGITS, 0)
                : ResultType.of(
                        kind(name, columns.getColumnType(column), precision), precision, columns.getScale(column));
    }

    private static ValueKind kind(String name, int jdbcType, int precision) {
        return switch (name) {
            case "BOOLEAN" -> ValueKind.BOOLEAN;
            case "BIT" -> precision == 1 ? ValueKind.BOOLEAN : ValueKind.BYTES;
            case "TINYINT" -> ValueKind.INT8;
            case "TINYINT UNSIGNED", "SMALLINT", "YEAR" -> ValueKind.INT16;
            case "SMALLINT UNSIGNED", "MEDIUMINT", "MEDIUMINT UNSIGNED", "INT", "INTEGER" -> ValueKind.INT32;
            case "INT UNSIGNED", "INTEGER UNSIGNED", "BIGINT" -> ValueKind.INT64;
            case "FLOAT", "FLOAT UNSIGNED" -> ValueKind.FLOAT32;
            case "DOUBLE", "DOUBLE UNSIGNED" -> ValueKind.FLOAT64;
            case "DECIMAL", "DECIMAL UNSIGNED" -> ValueKind.DECIMAL;
            case "JSON" -> ValueKind.JSON;
            case "DATE" -> ValueKind.DATE;
            case "TIME" -> ValueKind.TIME;
            case "DATETIME" -> ValueKind.TIMESTAMP;
            case "TIMESTAMP" -> ValueKind.TIMESTAMP_WITH_ZONE;
            default ->
                switch (jdbcType) {
                    case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> ValueKind.BYTES;
                    default -> ValueKind.TEXT;
                };
        };
    }

    /** A BOOLEAN is a TINYINT(1), which may be unsigned. */
    @Override
    public @Nullable Survey survey(String expression, ResultType type, String declaration) {
        return type.kind() == ValueKind.BOOLEAN && !declaration.startsWith("BIT")
                ? Survey.ofBoolean(expression + " NOT IN (0, 1)", ValueKind.INT16)
                : null;
    }

    /**
     * The server writes a FLOAT with six digits, and a DOUBLE with all. The drivers turn a timestamp with the day 0 into another
     * day, and pass local times through the JVM's zone, which lacks an hour each spring.
     */
    @Override
    public String selected(String expression, ResultType type) {
        if (type.kind() == ValueKind.FLOAT32) {
            return expression + " * 1e0";
        }
        return type.isDated() ? asText(expression) : expression;
    }

    /** A BOOLEAN is a TINYINT, and a TIME may be a duration. */
    @Override
    public @Nullable Object read(ResultSet row, int column, ValueKind kind) throws SQLException {
        return switch (kind) {
            case BOOLEAN -> {
                long number = row.getLong(column);
                yield row.wasNull() ? null : LooseValues.bool(number);
            }
            case FLOAT32 -> {
                float number = (float) row.getDouble(column);
                yield row.wasNull() ? null : number;
            }
            case TEXT, JSON -> {
                String text = row.getString(column);
                yield text == null ? null : LooseValues.text(text, row, column);
            }
            case TIME -> {
                String text = row.getString(column);
                yield text == null ? null : LooseValues.time(text);
            }
            case DATE, TIMESTAMP, TIMESTAMP_WITH_ZONE -> {
                String text = row.getString(column);
                yield text == null ? null : dated(text, kind);
            }
            default -> SourceDialect.super.read(row, column, kind);
        };
    }

    /** Whole numbers come as longs, and times as the server's text. A value that the kind can't hold stays as it is. */
    @Override
    public @Nullable Object decoded(@Nullable Object value, ValueKind kind) {
        if (value instanceof Long number) {
            return switch (kind) {
                case BOOLEAN -> LooseValues.bool(number);
                case INT8 -> number == number.byteValue() ? number.byteValue() : value;
                case INT16 -> number == number.shortValue() ? number.shortValue() : value;
                case INT32 -> number == number.intValue() ? number.intValue() : value;
                default -> value;
            };
        }
        if (value instanceof String text && (kind.isDated() || kind == ValueKind.TIME)) {
            return kind.isDated() ? dated(text, kind) : LooseValues.time(text);
        }
        return value;
    }

    /** Reads {@code 2024-03-01 10:15:30.123456} by position, for speed. Returns the text of a day that does not exist. */
    private static Object dated(String text, ValueKind kind) {
        try {
            LocalDate date = LocalDate.of(digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10));
            if (kind == ValueKind.DATE) {
                return date;
            }
            LocalDateTime time =
                    date.atTime(digits(text, 11, 13), digits(text, 14, 16), digits(text, 17, 19), digits(text, 20, 29));
            return kind == ValueKind.TIMESTAMP ? time : time.atOffset(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            return ZERO_DATE.matcher(text).matches() ? SpecialDate.ZERO : text;
        }
    }

    /** Digits behind the end of the text are zeros. */
    private static int digits(String text, int start, int end) {
        int number = 0;
        for (int i = start; i < end; i++) {
            number = number * 10 + (i < text.length() ? text.charAt(i) - '0' : 0);
        }
        return number;
    }

    @Override
    public boolean hasZeroDates() {
        return true;
    }

    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        return new ColumnSize(
                ColumnSize.declaredBytes(columns, column, type(columns, column)), "LENGTH(" + expression + ")");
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
    public ChangeLog log(Session session, String mirror, String cluster) {
        return new MySqlLog(session.database().config(), session, mirror);
    }
}
