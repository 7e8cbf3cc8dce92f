package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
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

    private static final int DATABASE_ALREADY_OPEN = 90020;
    private static final int WRONG_USER_OR_PASSWORD = 28000;
    private static final int DATABASE_NOT_FOUND = 90146;
    private static final int DUPLICATE_KEY = 23505;
    private static final Set<Integer> FOREIGN_KEY = Set.of(23503, 23506);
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
    public String name() {
        return "h2";
    }

    @Override
    public Engine engine() {
        return new H2Engine(this);
    }

    @Override
    public SourceDialect reading() {
        return new H2SourceDialect();
    }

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
    public String withoutCreation(String url) {
        return url.matches("(?is)jdbc:h2:mem:.*|.*;IFEXISTS=.*") ? url : url.replaceFirst(";?$", ";IFEXISTS=TRUE");
    }

    @Override
    public boolean isYetToBeCreated(SQLException failure, String url) {
        return failure.getErrorCode() == DATABASE_NOT_FOUND && !url.matches("(?is).*;IFEXISTS=TRUE.*");
    }

    @Override
    public String shown(String url) {
        return Printable.line(H2Url.of(url).database());
    }

    @Override
    public @Nullable String runningCode(String url) {
        return H2Url.of(url).runningCode();
    }

    @Override
    public SqlTypes types() {
        return H2Types.INSTANCE;
    }

    /** KEY_COLUMN_USAGE keeps the former name of a renamed column. */
    @Override
    public String columnsQuery() {
        return """
                SELECT C.COLUMN_NAME, DATA_TYPE_SQL(C.TABLE_SCHEMA, C.TABLE_NAME, 'TABLE', C.DTD_IDENTIFIER), C.IS_NULLABLE = 'YES',
                  C.COLUMN_DEFAULT IS NOT NULL OR C.IS_IDENTITY = 'YES', C.IS_GENERATED = 'ALWAYS', C.IDENTITY_GENERATION = 'ALWAYS',
                  C.COLUMN_NAME IN (
                    SELECT K.COLUMN_NAME FROM INFORMATION_SCHEMA.INDEXES I JOIN INFORMATION_SCHEMA.INDEX_COLUMNS K
                      ON K.TABLE_SCHEMA = ?1 AND K.TABLE_NAME = ?2 AND K.INDEX_NAME = I.INDEX_NAME
                    WHERE I.TABLE_SCHEMA = ?1 AND I.TABLE_NAME = ?2 AND I.INDEX_TYPE_NAME = 'PRIMARY KEY')
                FROM INFORMATION_SCHEMA.COLUMNS C WHERE C.TABLE_SCHEMA = ?1 AND C.TABLE_NAME = ?2 ORDER BY C.ORDINAL_POSITION""";
    }

    @Override
    public String foreignKeysQuery() {
        return """
                SELECT CONCAT(R.CONSTRAINT_SCHEMA, ' ', R.CONSTRAINT_NAME), C.TABLE_SCHEMA, C.TABLE_NAME, C.COLUMN_NAME,
                  P.TABLE_SCHEMA, P.TABLE_NAME, P.COLUMN_NAME, FALSE, R.DELETE_RULE IN ('RESTRICT', 'NO ACTION')
                FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R
                JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE C
                  ON C.CONSTRAINT_SCHEMA = R.CONSTRAINT_SCHEMA AND C.CONSTRAINT_NAME = R.CONSTRAINT_NAME
                JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE P ON P.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA
                  AND P.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME AND P.ORDINAL_POSITION = C.POSITION_IN_UNIQUE_CONSTRAINT
                ORDER BY C.ORDINAL_POSITION""";
    }

    @Override
    public String probe(TableName table, TableColumn column) {
        return "SELECT CAST(? AS " + column.type().name() + ")";
    }

    /** The short form of MERGE is faster, but takes no values for identity columns. */
    @Override
    public String upsert(TableName table, List<TableColumn> keys, List<TableColumn> others) {
        List<TableColumn> all = Stream.concat(keys.stream(), others.stream()).toList();
        String columns = all.stream().map(column -> quote(column.name())).collect(Collectors.joining(", "));
        List<String> values = new ArrayList<>();
        List<String> matches = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            values.add("?" + (i + 1));
            if (i < keys.size() || !all.get(i).identity()) {
                (i < keys.size() ? matches : changes).add(quote(all.get(i).name()) + " = ?" + (i + 1));
            }
        }
        if (all.stream().noneMatch(TableColumn::identity)) {
            return "MERGE INTO " + quote(table) + " (" + columns + ") KEY ("
                    + keys.stream().map(key -> quote(key.name())).collect(Collectors.joining(", ")) + ") VALUES ("
                    + String.join(", ", values) + ")";
        }
        return "MERGE INTO " + quote(table) + " USING DUAL ON " + String.join(" AND ", matches)
                + (changes.isEmpty() ? "" : " WHEN MATCHED THEN UPDATE SET " + String.join(", ", changes))
                + " WHEN NOT MATCHED THEN INSERT (" + columns + ") OVERRIDING SYSTEM VALUE VALUES ("
                + String.join(", ", values) + ")";
    }

    @Override
    public boolean isForeignKeyViolation(SQLException failure) {
        return FOREIGN_KEY.contains(failure.getErrorCode());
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
            case DATABASE_NOT_FOUND ->
                "there is no database at " + shown(url) + "; correct the URL, or create the database";
            // H2 puts the whole URL into these messages.
            case URL_FORMAT, IMPLICIT_PATH ->
                shown(url) + " is no URL of H2, such as jdbc:h2:./data/shop, jdbc:h2:/data/shop or"
                        + " jdbc:h2:tcp://server/~/shop; settings follow as ;NAME=VALUE";
            default -> Printable.line(H2Message.of(failure));
        };
    }

    @Override
    public String isSame(TableColumn column) {
        return column.type().kind() == ColumnType.Kind.TEXT
                ? "STRINGTOUTF8(" + quote(column.name()) + ") = STRINGTOUTF8(?)"
                : quote(column.name()) + " IS NOT DISTINCT FROM CAST(? AS "
                        + column.type().name() + ")";
    }

    /** The hidden column is a keyword. */
    @Override
    public String delete(TableName table, List<String> keys) {
        return keys.equals(rowLocator())
                ? "DELETE FROM " + quote(table) + " WHERE _ROWID_ = ?"
                : Dialect.super.delete(table, keys);
    }
}
