package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.UrlSettings;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.io.File;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The dialect of SQLite. */
public final class SqliteDialect implements Dialect {
    private static final String LOCK_TIMEOUT_MS = "4000";
    private static final Set<String> RUNNING_CODE = Set.of("enable_load_extension", "temp_store_directory");

    private static final int BUSY = 5;
    private static final int CANT_OPEN = 14;
    private static final int NOT_A_DATABASE = 26;

    /** Result codes for a busy or locked file, failed input or output, a full disk, and one that can't be opened. */
    private static final Set<Integer> TRANSIENT = Set.of(BUSY, 6, 10, 13, CANT_OPEN, 15);

    /** Result codes for a value that is too large, a constraint, and a type that does not match. */
    private static final Set<Integer> OF_RECORD = Set.of(18, 19, 20);

    @Override
    public String name() {
        return "sqlite";
    }

    @Override
    public Engine engine() {
        return new SqliteEngine(this);
    }

    @Override
    public SourceDialect reading() {
        return new SqliteSourceDialect();
    }

    @Override
    public List<String> drivers() {
        return List.of("org.sqlite.JDBC");
    }

    @Override
    public Access access(String url, ZoneId zone, boolean admin) {
        return UrlSettings.of(url, true)
                .access(Map.of("busy_timeout", LOCK_TIMEOUT_MS, "transaction_mode", "IMMEDIATE"));
    }

    /** The mode 2 is SQLITE_OPEN_READWRITE. */
    @Override
    public String withoutCreation(String url) {
        return url.contains("mode=") ? url : url + (url.contains("?") ? "&" : "?") + "open_mode=2";
    }

    @Override
    public boolean isYetToBeCreated(SQLException failure, String url) {
        File file = file(url);
        File folder = file.getParentFile();
        return !file.exists() && folder != null && folder.isDirectory() && folder.canWrite();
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

    @Override
    public String shown(String url) {
        return Printable.line(UrlSettings.of(url, true).database());
    }

    /** A {@code :resource:} is read from any address. */
    @Override
    public @Nullable String runningCode(String url) {
        return url.toLowerCase(Locale.ROOT).startsWith("jdbc:sqlite::resource:")
                ? ":resource:"
                : UrlSettings.first(RUNNING_CODE, url);
    }

    @Override
    public SqlTypes types() {
        return SqliteTypes.INSTANCE;
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT name, CASE WHEN type = 'ANY' AND (SELECT max(strict) FROM pragma_table_list(?2)) THEN '' ELSE type END,
                  NOT "notnull", dflt_value IS NOT NULL, hidden > 1, FALSE, pk > 0
                FROM pragma_table_xinfo(?2, COALESCE(?1, 'main')) WHERE hidden <> 1 ORDER BY cid""";
    }

    /** A key may name its parent in another case, and without the columns of its primary key. */
    @Override
    public String foreignKeysQuery() {
        return """
                SELECT c.name || ' ' || k.id, NULL, c.name, k."from", NULL, p.name, i.name,
                  TRUE, k.on_delete IN ('RESTRICT', 'NO ACTION')
                FROM sqlite_master c JOIN pragma_foreign_key_list(c.name) k
                JOIN sqlite_master p ON p.type = 'table' AND p.name = k."table" COLLATE NOCASE
                JOIN pragma_table_xinfo(p.name) i ON COALESCE(i.name = k."to" COLLATE NOCASE, i.pk = k.seq + 1)
                WHERE c.type = 'table' ORDER BY k.seq""";
    }

    @Override
    public String deferChecks() {
        return "PRAGMA defer_foreign_keys = ON";
    }

    @Override
    public boolean isTransient(SQLException failure) {
        return TRANSIENT.contains(code(failure));
    }

    /** The driver notes the start or end of a transaction before it gets the file's lock. */
    @Override
    public boolean spoilsConnection(SQLException failure) {
        return code(failure) == BUSY;
    }

    @Override
    public boolean isOfRecord(SQLException failure) {
        return OF_RECORD.contains(code(failure));
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return code(failure) == 19 && (message.contains("_UNIQUE") || message.contains("_PRIMARYKEY"));
    }

    /** ON DELETE RESTRICT has the result code of a trigger. */
    @Override
    public boolean isForeignKeyViolation(SQLException failure) {
        return code(failure) == 19 && String.valueOf(failure.getMessage()).contains("FOREIGN KEY constraint failed");
    }

    @Override
    public boolean isNullViolation(SQLException failure) {
        return code(failure) == 19 && String.valueOf(failure.getMessage()).contains("_NOTNULL");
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
        if (message.contains("ON CONFLICT clause does not match")) {
            return NO_UNIQUE_KEY;
        }
        return Printable.line(message.replaceFirst("^\\[SQLITE_\\w+] +", ""));
    }

    @Override
    public String deleteOne(TableName table, String condition) {
        return "DELETE FROM " + quote(table) + " WHERE _rowid_ = (SELECT _rowid_ FROM " + quote(table) + " WHERE "
                + condition + " LIMIT 1)";
    }

    @Override
    public String isSame(TableColumn column) {
        return quote(column.name()) + " = ? COLLATE BINARY";
    }
}
