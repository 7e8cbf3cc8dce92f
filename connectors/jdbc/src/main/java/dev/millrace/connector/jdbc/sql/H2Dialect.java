package dev.millrace.connector.jdbc.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dialect of H2 2.x. */
public final class H2Dialect implements Dialect {

    /** Less than the five seconds that a worker gives a task to stop. A task can't stop while it waits for a lock. */
    private static final int LOCK_TIMEOUT_MS = 4_000;

    private static final int DECIMAL_PRECISION = 38;

    private static final int DATABASE_ALREADY_OPEN = 90020;
    private static final int WRONG_USER_OR_PASSWORD = 28000;
    private static final int DATABASE_NOT_FOUND = 90146;
    private static final int DUPLICATE_KEY = 23505;
    private static final int ADMIN_RIGHTS_REQUIRED = 90040;
    private static final int URL_FORMAT = 90046;
    private static final int IMPLICIT_PATH = 90011;
    /**
     * Lock timeout, deadlock, concurrent update, broken connection, closed or closing database, failed input or output (a
     * full disk), and a file that is open elsewhere: after a crash, H2 takes the file for open until its lock file is some
     * seconds old.
     */
    private static final Set<Integer> TRANSIENT =
            Set.of(50200, 40001, 90131, 90067, 90098, 90121, 90028, 90031, DATABASE_ALREADY_OPEN);

    private static final String PASSWORD = "PASSWORD";

    @Override
    public List<String> drivers() {
        return List.of("org.h2.Driver");
    }

    /**
     * Turns off TRACE_LEVEL_FILE. Failures are thrown and logged by their catcher; embedded, H2 would also write them to a
     * file beside the database, or a stack trace to standard error.
     */
    @Override
    public Access access(String url, ZoneId zone, boolean admin) {
        H2Url parts = H2Url.of(url);
        Map<String, String> properties = new HashMap<>();
        properties.put("LOCK_TIMEOUT", String.valueOf(LOCK_TIMEOUT_MS));
        properties.put("TIME ZONE", zone.getId());
        if (isEmbedded(parts)) {
            properties.put("TRACE_LEVEL_FILE", "0");
            // H2's shutdown hook would close the database under tasks that are still stopping. AUTO_SERVER needs the
            // hook.
            if (parts.value("AUTO_SERVER") == null) {
                properties.put("DB_CLOSE_ON_EXIT", "FALSE");
            }
        }
        if (!admin) {
            // H2 checks the names before it connects. They are known to be right here, so only missing rights are
            // ignored.
            properties.put("IGNORE_UNKNOWN_SETTINGS", "TRUE");
        }
        parts.settings().forEach(setting -> properties.remove(setting.name()));
        String password = parts.value(PASSWORD);
        if (password != null) {
            properties.put(PASSWORD.toLowerCase(Locale.ROOT), password);
        }
        return new Access(parts.without(PASSWORD), properties, parts.value("WRITE_DELAY") == null);
    }

    private static boolean isEmbedded(H2Url url) {
        return !url.database().startsWith("jdbc:h2:tcp:") && !url.database().startsWith("jdbc:h2:ssl:");
    }

    /** Only an administrator sees the sessions of others. */
    @Override
    public String endIdleTransactions() {
        return """
                SELECT ABORT_SESSION(S.SESSION_ID)
                FROM INFORMATION_SCHEMA.SESSIONS S JOIN INFORMATION_SCHEMA.LOCKS L ON L.SESSION_ID = S.SESSION_ID
                WHERE L.TABLE_SCHEMA = COALESCE(?, CURRENT_SCHEMA)
                AND L.TABLE_NAME = ? AND UPPER(S.USER_NAME) = UPPER(CURRENT_USER)
                AND S.CONTAINS_UNCOMMITTED AND S.SLEEP_SINCE <= DATEADD(MILLISECOND, -CAST(? AS INT), CURRENT_TIMESTAMP)""";
    }

    @Override
    public String shown(String url) {
        return Printable.line(H2Url.of(url).database());
    }

    @Override
    public @Nullable String runningCode(String url) {
        return H2Url.of(url).runningCode();
    }

    /**
     * The standard has no type codes for some of H2's types: UUID has that of binary, and DECFLOAT that of a decimal
     * without digits.
     */
    @Override
    public ColumnType existingType(int type, String name, int size, int scale, boolean nullable) {
        if (name.startsWith("ENUM(")) {
            return ColumnType.any(ColumnType.Kind.ENUM, "ENUM", nullable);
        }
        return switch (name) {
            case "JSON" -> ColumnType.any(ColumnType.Kind.JSON, name, nullable);
            case "UUID", "DECFLOAT" -> ColumnType.any(ColumnType.Kind.OTHER, name, nullable);
            default -> Dialect.super.existingType(type, name, size, scale, nullable);
        };
    }

    /** H2 reads bytes as a document, and text as a JSON string. */
    @Override
    public Object json(String document) {
        return document.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String columnType(Column column) {
        return switch (ValueType.of(column.type())) {
            case INT8 -> "TINYINT";
            case INT16 -> "SMALLINT";
            case INT32 -> "INTEGER";
            case INT64 -> "BIGINT";
            case FLOAT32 -> "REAL";
            case FLOAT64 -> "DOUBLE PRECISION";
            case BOOLEAN -> "BOOLEAN";
            // These end at a million characters, like records. The large object types can't be compared.
            case STRING -> "CHARACTER VARYING";
            case BYTES -> "BINARY VARYING";
            case DECIMAL -> "DECIMAL(" + DECIMAL_PRECISION + ", " + column.scale() + ")";
            case DATE -> "DATE";
            case TIME -> "TIME(3)";
            case TIME_MICROS -> "TIME(6)";
            case TIMESTAMP -> "TIMESTAMP(3)";
            case TIMESTAMP_MICROS -> "TIMESTAMP(6)";
            case TIMESTAMP_WITH_ZONE -> "TIMESTAMP(6) WITH TIME ZONE";
            case JSON -> "JSON";
        };
    }

    @Override
    public String upsert(TableName table, List<String> keys, List<String> others) {
        return "MERGE INTO " + quote(table) + " ("
                + Stream.concat(keys.stream(), others.stream()).map(this::quote).collect(Collectors.joining(", "))
                + ") KEY (" + keys.stream().map(this::quote).collect(Collectors.joining(", ")) + ") VALUES ("
                + Stream.generate(() -> "?").limit(keys.size() + others.size()).collect(Collectors.joining(", ")) + ")";
    }

    /** Seen in 2.4.240 with plain JDBC, as soon as two connections add a column while others insert. */
    @Override
    public boolean losesRowsOfAlteredTables() {
        return true;
    }

    @Override
    public boolean isTransient(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return TRANSIENT.contains(failure.getErrorCode()) || state.startsWith("08");
    }

    @Override
    public boolean needsAdmin(SQLException failure) {
        return failure.getErrorCode() == ADMIN_RIGHTS_REQUIRED;
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return failure.getErrorCode() == DUPLICATE_KEY;
    }

    @Override
    public String explain(SQLException failure, String url) {
        return switch (failure.getErrorCode()) {
            case DATABASE_ALREADY_OPEN ->
                "another process has the database of " + shown(url)
                        + " open; stop it, or add ;AUTO_SERVER=TRUE to the URL in both";
            case WRONG_USER_OR_PASSWORD -> "wrong user name or password for " + shown(url);
            case DATABASE_NOT_FOUND -> "there is no database at " + shown(url) + ", and its URL forbids to create it";
            // H2 puts the whole URL into these messages.
            case URL_FORMAT, IMPLICIT_PATH ->
                shown(url) + " is no URL of H2, such as jdbc:h2:./data/shop, jdbc:h2:/data/shop or"
                        + " jdbc:h2:tcp://server/~/shop; settings follow as ;NAME=VALUE";
            default -> Printable.line(H2Message.of(failure));
        };
    }
}
