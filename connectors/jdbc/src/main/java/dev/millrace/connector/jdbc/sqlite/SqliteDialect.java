package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.FileUrl;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.UrlSettings;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.Trait;
import java.io.File;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The dialect of SQLite. */
public final class SqliteDialect implements Dialect {
    private static final String LOCK_TIMEOUT_MS = "4000";
    private static final Set<String> RUNNING_CODE = Set.of("enable_load_extension", "temp_store_directory");

    private static final int BUSY = 5;
    private static final int CANT_OPEN = 14;
    private static final int NOT_A_DATABASE = 26;

    @Override
    public String name() {
        return "sqlite";
    }

    @Override
    public @Nullable FileUrl fileUrl(String location) {
        // A URI with an absolute path needs no folder, and may begin with a host.
        Matcher url = Pattern.compile("(?is)(jdbc:sqlite:(?:(file:)(?!/)|(?!file:)))([^?:][^?]*)(.*)")
                .matcher(location);
        if (url.matches() && !url.group(4).contains("mode=memory")) {
            return new FileUrl(url.group(1), url.group(3), url.group(4), '?', url.group(2) == null ? "" : null);
        }
        boolean isFile = location.matches("(?is)(?!jdbc:).*\\.(db|sqlite3?)");
        return isFile ? new FileUrl("jdbc:sqlite:", location, "", '?', "") : null;
    }

    @Override
    public Set<Trait> traits(String url) {
        return Set.of(Trait.IN_PROCESS, Trait.ONE_WRITER, Trait.SAFE_TO_OPEN);
    }

    @Override
    public boolean mixesTypes() {
        return true;
    }

    @Override
    public Engine engine() {
        return new SqliteEngine(this);
    }

    @Override
    public SourceDialect reading() {
        return new SqliteSourceDialect(types());
    }

    @Override
    public Connection connect(Login login) throws SQLException {
        Map<String, String> properties = Map.of("busy_timeout", LOCK_TIMEOUT_MS, "transaction_mode", "IMMEDIATE");
        String url = login.url();
        if (!login.mayCreate() && !url.contains("mode=")) {
            url += (url.contains("?") ? "&" : "?") + "open_mode=2"; // SQLITE_OPEN_READWRITE
        }
        return UrlSettings.of(url, true).connect(login, login.driver("org.sqlite.JDBC"), properties);
    }

    @Override
    public boolean isYetToBeCreated(SQLException failure, String url) {
        return FileUrl.canBeCreated(file(url));
    }

    private static File file(String url) {
        String name = UrlSettings.of(url, true).database().replaceFirst("(?i)^jdbc:sqlite:", "");
        return new File(
                        name.startsWith("file:")
                                ? UrlSettings.decoded(
                                        name.substring("file:".length()).replace("+", "%2B"))
                                : name)
                .getAbsoluteFile();
    }

    /** Each connection counts the commits of the others by itself. */
    @Override
    public Object dataVersion(Connection connection, String url) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet version = statement.executeQuery("PRAGMA data_version")) {
            version.next();
            return List.of(connection, version.getLong(1));
        }
    }

    /** A {@code :resource:} is read from any address. */
    @Override
    public @Nullable String runningCode(String url) {
        return url.toLowerCase(Locale.ROOT).startsWith("jdbc:sqlite::resource:")
                ? ":resource:"
                : UrlSettings.first(RUNNING_CODE, url);
    }

    @Override
    public boolean altersInTransactions() {
        return true;
    }

    @Override
    public SqlTypes types() {
        return SqliteTypes.INSTANCE;
    }

    @Override
    public String deferChecks() {
        return "PRAGMA defer_foreign_keys = ON";
    }

    /** A busy file spoils the connection: the driver notes the start or end of a transaction before it gets the lock. */
    @Override
    public FailureKind kindOf(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (code(failure)) {
            case BUSY -> FailureKind.LOCKED_FILE;
            case 6, 10, 13, 15, CANT_OPEN -> FailureKind.TRANSIENT; // Locks, failed input or output, a full disk.
            case 18, 20 -> FailureKind.ROW; // A value is too large, or of another type.
            case 3, 8 -> FailureKind.DENIED; // The file is read-only.
            case 19 -> ofConstraint(message);
            default ->
                message.contains("(no such table: ")
                        ? FailureKind.MISSING_TABLE
                        : message.contains("ON CONFLICT clause does not match")
                                ? FailureKind.NO_UNIQUE_KEY
                                : FailureKind.OTHER;
        };
    }

    /** ON DELETE RESTRICT has the result code of a trigger. */
    private static FailureKind ofConstraint(String message) {
        if (message.contains("FOREIGN KEY constraint failed")) {
            return FailureKind.FOREIGN_KEY;
        }
        if (message.contains("CONSTRAINT_UNIQUE") || message.contains("CONSTRAINT_PRIMARYKEY")) {
            return FailureKind.DUPLICATE_KEY;
        }
        return message.contains("CONSTRAINT_NOTNULL") ? FailureKind.NULL : FailureKind.ROW;
    }

    /** Returns the result code without the extension that its upper bits hold. */
    private static int code(SQLException failure) {
        return failure.getErrorCode() & 0xff;
    }

    @Override
    public String explain(SQLException failure, String url) {
        String message = String.valueOf(failure.getMessage());
        File folder = file(url).getParentFile();
        // The driver itself reports a missing folder, without a code.
        if ((code(failure) == 0 || code(failure) == CANT_OPEN) && folder != null && !folder.isDirectory()) {
            return Printable.line("the folder " + folder + " does not exist; create it, or correct the path");
        }
        if (code(failure) == NOT_A_DATABASE) {
            return "the file of " + shown(url) + " is no SQLite database; correct the path";
        }
        if (code(failure) == CANT_OPEN) {
            return "the file of " + shown(url) + " can't be opened; check its path and its permissions";
        }
        return Printable.line(message.replaceFirst("^\\[SQLITE_\\w+] +", ""));
    }

    @Override
    public String deleteOne(TableName table, String where) {
        return "DELETE FROM " + quote(table) + " WHERE _rowid_ = (SELECT _rowid_ FROM " + quote(table) + where
                + " LIMIT 1)";
    }

    @Override
    public String isSame(TableColumn column) {
        return quote(column.name()) + " = ? COLLATE BINARY";
    }
}
