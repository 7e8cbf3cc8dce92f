package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.Login;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.UrlSettings;
import dev.millrace.connector.jdbc.postgres.bulk.BulkStatements;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The dialect of PostgreSQL, and of databases that speak its protocol. */
public final class PostgresDialect implements Dialect {

    /** PostgreSQL cuts longer names silently. */
    static final int NAME_BYTES_MAX = 63;

    /** Less than the five seconds that a worker gives a task to stop. A task can't stop while it waits for a lock. */
    private static final String LOCK_TIMEOUT = "4s";

    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);

    /** Settings whose value is a class to load, its argument, or a file to write. */
    private static final Set<String> RUNNING_CODE = Set.of(
            "socketfactory",
            "socketfactoryarg",
            "sslfactory",
            "sslfactoryarg",
            "sslhostnameverifier",
            "sslpasswordcallback",
            "authenticationpluginclassname",
            "connectexecutor",
            "connectexecutorarg",
            "xmlfactoryfactory",
            "loggerfile");

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public boolean padsText() {
        return true;
    }

    @Override
    public List<String> aliases() {
        return List.of("postgres");
    }

    @Override
    public Engine engine() {
        return new PostgresEngine(this);
    }

    @Override
    public SourceDialect reading() {
        return new PostgresSourceDialect(types());
    }

    @Override
    public BulkWriter bulkWriter() {
        return new BulkStatements(this);
    }

    /**
     * Sends the rows of a batch in few statements, and text without a type, so that the server reads it as a value of the
     * column's type.
     */
    @Override
    public Connection connect(Login login) throws SQLException {
        Map<String, String> properties = Map.of(
                "reWriteBatchedInserts", "true",
                "stringtype", "unspecified",
                "tcpKeepAlive", "true",
                "socketTimeout", "300",
                "ApplicationName", "millrace");
        return UrlSettings.of(login.url(), true).connect(login, login.driver("org.postgresql.Driver"), properties);
    }

    /** The driver sets the session's zone to the machine's. Poolers keep this setting for each of their clients. */
    @Override
    public List<String> setUp(ZoneId zone, int idleTimeoutMs) {
        // A name such as UTC+2 has the other sign there.
        String name = zone.getRules().isFixedOffset()
                ? "INTERVAL '" + OFFSET.format(zone.getRules().getOffset(Instant.EPOCH)) + "' HOUR TO MINUTE"
                : "'" + zone.getId() + "'";
        return List.of("SET TIME ZONE " + name);
    }

    /**
     * Behind a pooler, a limit of the session would pass to other programs. A limit of server, role or URL stays. Notices are
     * turned off: the driver does not read them during a COPY, so that many would block both sides.
     */
    @Override
    public String limitTransaction(int idleTimeoutMs) {
        return "SELECT " + limit("lock_timeout", LOCK_TIMEOUT) + ", "
                + limit("idle_in_transaction_session_timeout", String.valueOf(idleTimeoutMs))
                + ", CASE WHEN current_setting('client_min_messages', true) <> 'error'"
                + " THEN set_config('client_min_messages', 'error', true) END";
    }

    /** A session that waits for the data of a COPY is not idle to the server, and no timeout of a statement ends that wait. */
    @Override
    public String endIdleTransactions() {
        return """
                SELECT pg_terminate_backend(a.pid) FROM pg_stat_activity a
                WHERE a.usename = current_user AND a.datname = current_database()
                  AND a.state = 'active' AND a.wait_event = 'ClientRead' AND a.query LIKE 'COPY %'
                  AND a.pid IN (
                    SELECT l.pid FROM pg_locks l JOIN pg_class c ON c.oid = l.relation
                    JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE l.mode = 'RowExclusiveLock' AND n.nspname = COALESCE(?, current_schema()) AND c.relname = ?)
                  AND a.query_start <= now() - ? * INTERVAL '1 millisecond'""";
    }

    private static String limit(String setting, String value) {
        return "CASE current_setting('" + setting + "', true) WHEN '0' THEN set_config('" + setting + "', '" + value
                + "', true) END";
    }

    @Override
    public boolean namesSchema(String url) {
        return url.matches("(?is).*([?&](current)?schema=|search_path).*");
    }

    @Override
    public @Nullable String runningCode(String url) {
        return UrlSettings.first(RUNNING_CODE, url);
    }

    @Override
    public @Nullable String tooLong(String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        return bytes <= NAME_BYTES_MAX
                ? null
                : "has " + bytes + " bytes, and PostgreSQL would cut it to " + NAME_BYTES_MAX;
    }

    @Override
    public SqlTypes types() {
        return PostgresTypes.INSTANCE;
    }

    @Override
    public String deferChecks() {
        return "SET CONSTRAINTS ALL DEFERRED";
    }

    /** The server converts the parameter while it plans. */
    @Override
    public String probe(TableName table, TableColumn column) {
        return "EXPLAIN " + insertRow(table, List.of(column));
    }

    @Override
    public boolean upsertsKeyOnce() {
        return true;
    }

    @Override
    public FailureKind kindOf(SQLException failure) {
        String state = FailureKind.state(failure);
        if (state.startsWith("53") || state.startsWith("58")) {
            return FailureKind.TRANSIENT; // Too little disk, memory or connections, or failed input or output.
        }
        return switch (state) {
            case "55P03" -> FailureKind.LOCKED;
            // An object is in use, a statement was cancelled, or the server starts, stops or is a replica.
            case "55006", "57014", "57P01", "57P02", "57P03", "57P05", "25006", "25P03" -> FailureKind.TRANSIENT;
            // A value of another type or too large for an index, a trigger, a view, or one key twice in an upsert.
            case "42804", "42846", "54000", "P0001", "44000", "21000" -> FailureKind.ROW;
            // The driver reports a missing password as a failed connection, and PgBouncer does so for a wrong one.
            case "08004", "08P01" ->
                message(failure).matches(".*(password|authentication failed).*")
                        ? FailureKind.DENIED
                        : FailureKind.TRANSIENT;
            case "23P01" -> FailureKind.COLLISION;
            case "42501" -> FailureKind.DENIED;
            case "42P01" -> FailureKind.MISSING_TABLE;
            case "42P10" -> FailureKind.NO_UNIQUE_KEY;
            default -> FailureKind.ofState(failure);
        };
    }

    @Override
    public String explain(SQLException failure, String url) {
        if (String.valueOf(failure.getMessage()).endsWith("targetServerType: primary")) {
            // The driver takes a server for a standby if the session's transactions are read-only by default.
            return "no host of " + shown(url)
                    + " is a primary; if the user's transactions are read-only by default, add"
                    + " options=-c%20default_transaction_read_only%3Doff to the URL";
        }
        return FailureKind.state(failure).equals("3D000")
                ? "there is no database at " + shown(url) + "; create it first"
                : Printable.line(message(failure));
    }

    /**
     * Returns the first line without values. Details follow in others; in data exceptions (class 22) a value stands in
     * quotes, which depend on the server's language.
     */
    static String message(SQLException failure) {
        String message = String.valueOf(failure.getMessage()).replaceFirst("^[A-Z]+: ", "");
        if (FailureKind.state(failure).startsWith("22")) {
            message = message.replaceFirst("(?s):? *[\"«»„“”].*[\"«»„“”]", "");
        }
        int end = message.indexOf('\n');
        return end < 0 ? message : message.substring(0, end);
    }

    @Override
    public String deleteOne(TableName table, String where) {
        return "WITH millrace_row AS (SELECT tableoid AS part, ctid AS place FROM " + quote(table) + where
                + " LIMIT 1) DELETE FROM " + quote(table)
                + " WHERE ctid = (SELECT place FROM millrace_row) AND tableoid = (SELECT part FROM millrace_row)";
    }

    /** Types such as json have no equality, and 1.0 equals 1.00. The plain one lets an index help. */
    @Override
    public String isSame(TableColumn column) {
        String value = "CAST(? AS " + column.type().name() + ")";
        return column.type().isTemporal() || column.type().kind() == ColumnType.Kind.WHOLE_NUMBER
                ? quote(column.name()) + " = " + value
                : quote(column.name()) + "::text COLLATE \"C\" = " + value + "::text";
    }

    /** The driver would write the values of a prepared statement itself, and a cast to text differs for some types. */
    @Override
    public String storedText(ColumnType type) {
        return "SELECT format('%s', CAST(? AS " + type.name() + "))";
    }

    @Override
    public boolean altersInTransactions() {
        return true;
    }

    /** Another row may take the place of a deleted one. */
    @Override
    public List<String> rowLocator() {
        return List.of("ctid", "tableoid", "xmin");
    }

    /** An entry of an index has at most 2,704 bytes. */
    @Override
    public List<String> keyIndex(List<TableColumn> key) {
        return key.stream().map(column -> indexed(column, quote(column.name()))).toList();
    }

    @Override
    public List<String> isKey(TableColumn column, boolean isNull) {
        String name = quote(column.name());
        String part = indexed(column, name);
        String plain = isNull
                ? name + " IS NULL"
                : column.type().kind() == ColumnType.Kind.JSON ? isSame(column) : name + " = ?";
        return part.equals(name)
                ? List.of(plain)
                : List.of(
                        plain,
                        part
                                + (isNull
                                        ? " IS NULL"
                                        : " = "
                                                + indexed(
                                                        column,
                                                        "CAST(? AS "
                                                                + column.type().name() + ")")));
    }

    private static String indexed(TableColumn column, String value) {
        return switch (column.type().kind()) {
            case TEXT, JSON -> "hashtext(" + value + "::text COLLATE \"C\")";
            case BYTES -> "hashtext(encode(" + value + ", 'hex'))";
            default -> value;
        };
    }

    @Override
    public String preferIndexes() {
        return "SELECT set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";
    }
}
