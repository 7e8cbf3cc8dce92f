package dev.millrace.connector.jdbc.source.dialect;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads MySQL and MariaDB. The session's time zone is UTC. */
final class MySqlSourceDialect implements SourceDialect {

    private static final int UNSIGNED_BIGINT_DIGITS = 20;

    /** Without it, the drivers pass local times through the JVM's zone, which lacks an hour each spring. */
    private final Calendar utc = GregorianCalendar.from(Instant.EPOCH.atZone(ZoneOffset.UTC));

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

    /** A BOOLEAN is a TINYINT, a TIME may be a duration, and a DATE may have the day 0. The date 0000-00-00 is null. */
    @Override
    public @Nullable Object read(ResultSet row, int column, ValueKind kind) throws SQLException {
        return switch (kind) {
            case BOOLEAN -> {
                long number = row.getLong(column);
                yield row.wasNull() ? null : LooseValues.bool(number);
            }
            case TIME -> {
                String text = row.getString(column);
                yield text == null ? null : LooseValues.time(text);
            }
            case DATE -> {
                String text = row.getString(column);
                yield text == null || text.equals("0000-00-00") ? null : LooseValues.dated(text);
            }
            case TIMESTAMP, TIMESTAMP_WITH_ZONE -> {
                java.sql.Timestamp timestamp = row.getTimestamp(column, utc);
                if (timestamp == null) {
                    yield null;
                }
                OffsetDateTime moment = timestamp.toInstant().atOffset(ZoneOffset.UTC);
                yield kind == ValueKind.TIMESTAMP ? moment.toLocalDateTime() : moment;
            }
            default -> SourceDialect.super.read(row, column, kind);
        };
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

    /** INNODB_TRX is of no use: the server does not refresh it while it is read often. TIME has whole seconds. */
    @Override
    public String openTransactionsQuery(boolean writersOnly) {
        return """
                SELECT CONCAT('a statement of connection ', ID), (TIME + 1) * 1000
                FROM information_schema.PROCESSLIST
                WHERE COMMAND IN ('Query', 'Execute', 'Bulk_execute') AND ID <> CONNECTION_ID()
                  AND UPPER(COALESCE(INFO, '')) NOT REGEXP '^(SET STATEMENT [^ ]+ FOR )?SELECT'""";
    }

    @Override
    public String hiddenTransactionsQuery() {
        return """
                SELECT 'the user lacks the PROCESS privilege; grant it' FROM DUAL WHERE NOT EXISTS (
                  SELECT 1 FROM information_schema.USER_PRIVILEGES
                  WHERE PRIVILEGE_TYPE = 'PROCESS' AND REPLACE(GRANTEE, '''', '') = CURRENT_USER())""";
    }
}
