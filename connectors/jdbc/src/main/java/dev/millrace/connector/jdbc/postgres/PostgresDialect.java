package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.UrlSettings;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.nio.charset.StandardCharsets;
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

    /**
     * States that may be over soon: conflicts and deadlocks, too little disk or memory, too many connections, a lock that
     * was not free, a server that starts, stops or is a read-only replica, a statement that was cancelled, failed input or
     * output.
     */
    private static final Set<String> TRANSIENT =
            Set.of("55P03", "55006", "57014", "57P01", "57P02", "57P03", "57P05", "25006", "25P03");

    private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "58");

    /**
     * States outside the classes 22 and 23 that concern one record: a value of a type that the column can't take, a trigger
     * or view that refuses the row, a value too large for an index, and two rows with one key in an upsert.
     */
    private static final Set<String> OF_RECORD = Set.of("42804", "42846", "P0001", "44000", "54000", "21000");

    @Override
    public String name() {
        return "postgresql";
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
        return new PostgresSourceDialect();
    }

    @Override
    public List<String> drivers() {
        return List.of("org.postgresql.Driver");
    }

    /**
     * Sends the rows of a batch in few statements, and text without a type, so that the server reads it as a value of the
     * column's type.
     */
    @Override
    public Access access(String url, ZoneId zone, boolean admin) {
        return UrlSettings.of(url, true)
                .access(Map.of(
                        "reWriteBatchedInserts", "true",
                        "stringtype", "unspecified",
                        "tcpKeepAlive", "true",
                        "socketTimeout", "300",
                        "ApplicationName", "millrace"));
    }

    /** The driver sets the session's zone to the machine's. Poolers keep this setting for each of their clients. */
    @Override
    public List<String> setUp(ZoneId zone) {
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
    public String shown(String url) {
        return Printable.line(UrlSettings.of(url, true).database());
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

    /** Replaces domains with their types, in arrays too. Servers before version 12 lack the columns read as JSON. */
    @Override
    public String columnsQuery() {
        return """
                WITH RECURSIVE resolved (rel, num, typ, mod, suffix, depth) AS (
                  SELECT a.attrelid, a.attnum, a.atttypid, a.atttypmod, CAST('' AS text), 0
                  FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid JOIN pg_namespace n ON n.oid = c.relnamespace
                  WHERE n.nspname = ? AND c.relname = ? AND a.attnum > 0 AND NOT a.attisdropped
                  UNION ALL
                  SELECT r.rel, r.num, CASE t.typtype WHEN 'd' THEN t.typbasetype ELSE t.typelem END,
                    CASE t.typtype WHEN 'd' THEN t.typtypmod ELSE r.mod END,
                    CASE t.typtype WHEN 'd' THEN r.suffix ELSE '[]' END, r.depth + 1
                  FROM resolved r JOIN pg_type t ON t.oid = r.typ
                  WHERE t.typtype = 'd' OR t.typcategory = 'A' AND left(t.typname, 1) = '_')
                SELECT DISTINCT ON (r.num) a.attname, format_type(r.typ, r.mod) || r.suffix,
                  NOT (a.attnotnull OR t.typnotnull), a.atthasdef OR to_jsonb(a) ->> 'attidentity' <> '',
                  to_jsonb(a) ->> 'attgenerated' <> '', to_jsonb(a) ->> 'attidentity' = 'a',
                  EXISTS (SELECT 1 FROM pg_constraint k WHERE k.conrelid = r.rel AND k.contype = 'p' AND r.num = ANY (k.conkey))
                FROM resolved r JOIN pg_attribute a ON a.attrelid = r.rel AND a.attnum = r.num JOIN pg_type t ON t.oid = a.atttypid
                ORDER BY r.num, r.depth DESC""";
    }

    /** The key of a partition counts for its table too. A key to a partitioned table counts once. */
    @Override
    public String foreignKeysQuery() {
        return """
                SELECT concat(k.oid, ' ', c.oid), cn.nspname, c.relname, ca.attname, pn.nspname, p.relname, pa.attname,
                  k.condeferrable, k.confdeltype IN ('a', 'r')
                FROM pg_constraint k CROSS JOIN unnest(k.conkey, k.confkey) WITH ORDINALITY AS part (child, parent, n)
                JOIN pg_class c ON c.oid IN (k.conrelid, CAST(pg_partition_root(k.conrelid) AS oid))
                JOIN pg_namespace cn ON cn.oid = c.relnamespace
                JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = part.child
                JOIN pg_class p ON p.oid = k.confrelid
                JOIN pg_namespace pn ON pn.oid = p.relnamespace
                JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = part.parent
                WHERE k.contype = 'f'
                  AND NOT EXISTS (SELECT 1 FROM pg_constraint o WHERE o.oid = k.conparentid AND o.confrelid <> k.confrelid)
                ORDER BY part.n""";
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
    public boolean isTransient(SQLException failure) {
        String state = state(failure);
        return TRANSIENT.contains(state) || TRANSIENT_CLASSES.contains(state.substring(0, 2));
    }

    @Override
    public boolean isOfRecord(SQLException failure) {
        return Dialect.super.isOfRecord(failure) || OF_RECORD.contains(state(failure));
    }

    @Override
    public boolean isDuplicateKey(SQLException failure) {
        return state(failure).equals("23505");
    }

    @Override
    public boolean isForeignKeyViolation(SQLException failure) {
        return state(failure).equals("23503") || state(failure).equals("23001");
    }

    private static String state(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || state.length() < 2 ? "HY000" : state;
    }

    @Override
    public String explain(SQLException failure, String url) {
        return switch (state(failure)) {
            case "28P01", "28000" -> "wrong user name or password for " + shown(url);
            case "3D000" -> "there is no database at " + shown(url) + "; create it first";
            case "42P10" -> NO_UNIQUE_KEY;
            default -> Printable.line(message(failure));
        };
    }

    /**
     * Returns the first line without values. Details follow in others; in data exceptions (class 22) a value stands in
     * quotes, which depend on the server's language.
     */
    private static String message(SQLException failure) {
        String message = String.valueOf(failure.getMessage()).replaceFirst("^[A-Z]+: ", "");
        if (state(failure).startsWith("22")) {
            message = message.replaceFirst("(?s):? *[\"«»„“”].*[\"«»„“”]", "");
        }
        int end = message.indexOf('\n');
        return end < 0 ? message : message.substring(0, end);
    }

    @Override
    public String deleteOne(TableName table, String condition) {
        return "WITH millrace_row AS (SELECT tableoid AS part, ctid AS place FROM " + quote(table) + " WHERE "
                + condition + " LIMIT 1) DELETE FROM " + quote(table)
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
}
