package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.FileUrl;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.Trait;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dialect of H2 2.x. */
public final class H2Dialect implements Dialect {

    /** Less than the five seconds that a worker gives a task to stop. A task can't stop while it waits for a lock. */
    private static final int LOCK_TIMEOUT_MS = 4_000;

    private static final int DATABASE_ALREADY_OPEN = 90020;
    private static final int DATABASE_NOT_FOUND = 90146;
    private static final int ADMIN_RIGHTS_REQUIRED = 90040;
    private static final int NOT_ENOUGH_RIGHTS = 90096;
    private static final int LOCK_TIMEOUT = 50200;
    private static final int PARENT_MISSING = 23506;
    private static final int NO_TABLES_AT_ALL = 42104;
    private static final int URL_FORMAT = 90046;
    private static final int IMPLICIT_PATH = 90011;
    /**
     * Concurrent update, broken connection, closed or closing database, failed input or output (a
     * full disk), and a file that is open elsewhere: after a crash, H2 takes the file for open until its lock file is some
     * seconds old.
     */
    private static final Set<Integer> TRANSIENT =
            Set.of(90131, 90067, 90098, 90121, 90028, 90031, DATABASE_ALREADY_OPEN);

    private static final String PASSWORD = "PASSWORD";

    @Override
    public String name() {
        return "h2";
    }

    @Override
    public @Nullable FileUrl fileUrl(String location) {
        // These prefixes are file systems. Others, such as mem: and tcp:, name no file. A tilde is the home folder.
        Matcher url = Pattern.compile("(?is)(jdbc:h2:(?:(?:file|nio|async|retry):)*+)(?!\\w+:|~)([^;]+)(.*)")
                .matcher(location);
        if (url.matches()) {
            return new FileUrl(url.group(1), url.group(2), url.group(3), ';', ".mv.db");
        }
        Matcher file = Pattern.compile("(?s)(?!jdbc:)(.*)(\\.mv\\.db)").matcher(location);
        return file.matches() ? new FileUrl("jdbc:h2:file:", file.group(1), "", ';', file.group(2)) : null;
    }

    @Override
    public Set<Trait> traits(String url) {
        return url.startsWith("jdbc:h2:mem:") ? Set.of(Trait.REAL_DATES, Trait.IN_PROCESS) : Dialect.super.traits(url);
    }

    @Override
    public String urlForQueries(String url) {
        String anyCase = "CASE_INSENSITIVE_IDENTIFIERS"; // Otherwise a name without quotes is in upper case.
        return H2Url.of(url).value(anyCase) == null ? url.replaceFirst(";?$", ";") + anyCase + "=TRUE" : url;
    }

    @Override
    public String explainQuery(SQLException error) {
        return "42S03".equals(error.getSQLState())
                ? "the table's name has another letter case: put the names of tables and columns in double quotes"
                : Dialect.super.explainQuery(error);
    }

    @Override
    public Engine engine() {
        return new H2Engine(this);
    }

    @Override
    public SourceDialect reading() {
        return new H2SourceDialect(types());
    }

    /**
     * Turns off TRACE_LEVEL_FILE. Failures are thrown and logged by their catcher; embedded, H2 would also write them to a
     * file beside the database, or a stack trace to standard error.
     */
    @Override
    public Connection connect(Login login) throws SQLException {
        String url = login.url();
        boolean staysAsItIs = login.mayCreate() || url.matches("(?is)jdbc:h2:mem:.*|.*;IFEXISTS=.*");
        H2Url parts = H2Url.of(staysAsItIs ? url : url.replaceFirst(";?$", ";IFEXISTS=TRUE"));
        Map<String, String> properties = new HashMap<>();
        properties.put("LOCK_TIMEOUT", String.valueOf(LOCK_TIMEOUT_MS));
        properties.put("TIME ZONE", login.zone().getId());
        if (isEmbedded(parts)) {
            properties.put("TRACE_LEVEL_FILE", "0");
            // H2's shutdown hook would close the database under tasks that are still stopping. AUTO_SERVER needs the
            // hook.
            if (parts.value("AUTO_SERVER") == null) {
                properties.put("DB_CLOSE_ON_EXIT", "FALSE");
            }
        }

        parts.settings().forEach(setting -> properties.remove(setting.name()));
        String password = parts.value(PASSWORD);
        if (password != null) {
            properties.put(PASSWORD.toLowerCase(Locale.ROOT), password);
        }
        Connection opened = open(login, parts.without(PASSWORD), properties);
        if (parts.value("WRITE_DELAY") == null) {
            EmbeddedH2.writeCommitsAtOnce(opened);
        }
        return opened;
    }

    private static Connection open(Login login, String url, Map<String, String> properties) throws SQLException {
        Driver driver = login.driver("org.h2.Driver");
        try {
            return login.open(driver, url, properties);
        } catch (SQLException e) {
            if (e.getErrorCode() != ADMIN_RIGHTS_REQUIRED) {
                throw e;
            }
            // H2 has checked the names before, so this ignores only the settings that need an administrator.
            properties.put("IGNORE_UNKNOWN_SETTINGS", "TRUE");
            return login.open(driver, url, properties);
        }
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
    public boolean isYetToBeCreated(SQLException failure, String url) {
        return failure.getErrorCode() == DATABASE_NOT_FOUND && !url.matches("(?is).*;IFEXISTS=TRUE.*");
    }

    @Override
    public @Nullable String runningCode(String url) {
        return H2Url.of(url).runningCode();
    }

    @Override
    public @Nullable String runningCode(String property, String value) {
        return runningCode(";" + property + "=" + value);
    }

    @Override
    public boolean namesSchema(String url) {
        return H2Url.of(url).value("SCHEMA") != null;
    }

    @Override
    public SqlTypes types() {
        return H2Types.INSTANCE;
    }

    @Override
    public String probe(TableName table, TableColumn column) {
        return "SELECT CAST(? AS " + column.type().name() + ")";
    }

    /** The short form of MERGE is faster, but takes no values for identity columns. */
    @Override
    public String upsert(TableName table, List<TableColumn> keys, List<TableColumn> others) {
        List<TableColumn> all = Stream.concat(keys.stream(), others.stream()).toList();
        String columns = list(Dialect.names(all));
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
                    + list(Dialect.names(keys)) + ") VALUES ("
                    + String.join(", ", values) + ")";
        }
        return "MERGE INTO " + quote(table) + " USING DUAL ON " + String.join(" AND ", matches)
                + (changes.isEmpty() ? "" : " WHEN MATCHED THEN UPDATE SET " + String.join(", ", changes))
                + " WHEN NOT MATCHED THEN INSERT (" + columns + ") OVERRIDING SYSTEM VALUE VALUES ("
                + String.join(", ", values) + ")";
    }

    @Override
    public KeylessUpsert keylessUpsert() {
        return KeylessUpsert.FINDS_THE_ROW;
    }

    /** Seen in 2.4.240 with plain JDBC, as soon as two connections add a column while others insert. */
    @Override
    public boolean losesRowsOfAlteredTables() {
        return true;
    }

    @Override
    public FailureKind kindOf(SQLException failure) {
        int code = failure.getErrorCode();
        return switch (code) {
            case ADMIN_RIGHTS_REQUIRED, NOT_ENOUGH_RIGHTS -> FailureKind.DENIED;
            case LOCK_TIMEOUT -> FailureKind.LOCKED;
            case PARENT_MISSING -> FailureKind.FOREIGN_KEY;
            case NO_TABLES_AT_ALL -> FailureKind.MISSING_TABLE;
            default -> TRANSIENT.contains(code) ? FailureKind.TRANSIENT : FailureKind.ofState(failure);
        };
    }

    @Override
    public String explain(SQLException failure, String url) {
        return switch (failure.getErrorCode()) {
            case DATABASE_ALREADY_OPEN ->
                "another process has the database of " + shown(url)
                        + " open; stop it, or add ;AUTO_SERVER=TRUE to the URL in both";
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
                : Dialect.super.isSame(column);
    }

    /** An index that ignores case keeps 'a' after an update to 'A'. */
    @Override
    public String onStoredRow(TableName table, String condition) {
        return "EXISTS (SELECT 1 FROM %s millrace_row USE INDEX () WHERE millrace_row._ROWID_ = %1$s._ROWID_ AND %s)"
                .formatted(quote(table), condition);
    }

    /** The hidden column is a keyword. */
    @Override
    public String delete(TableName table, List<String> keys) {
        return keys.equals(rowLocator())
                ? "DELETE FROM " + quote(table) + " WHERE _ROWID_ = ?"
                : Dialect.super.delete(table, keys);
    }
}
