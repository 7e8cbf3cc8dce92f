package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.postgres.log.Failover;
import dev.millrace.connector.jdbc.postgres.log.GivenPublication;
import dev.millrace.connector.jdbc.postgres.log.PostgresLog;
import dev.millrace.connector.jdbc.postgres.log.SlotRelease;
import dev.millrace.connector.jdbc.postgres.log.TextSettings;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.connector.jdbc.source.query.Restriction.Published;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.postgresql.PGResultSetMetaData;
import org.postgresql.PGStatement;

/** Reads PostgreSQL. */
record PostgresSourceDialect(SqlTypes types) implements SourceDialect {

    /** Lists a table, given by its schema and name, with all its partitions. */
    private static final String WITH_PARTS = """
            WITH RECURSIVE parts AS (
              SELECT c.oid, c.relkind, c.reltuples FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
              WHERE n.nspname = ? AND c.relname = ?
              UNION ALL
              SELECT c.oid, c.relkind, c.reltuples FROM parts p
              JOIN pg_inherits i ON i.inhparent = p.oid AND p.relkind = 'p' JOIN pg_class c ON c.oid = i.inhrelid)
            """;

    /** Types whose text is short, though the driver reports no length. */
    private static final Set<String> SHORT_TYPES = Set.of("uuid", "inet", "cidr", "macaddr", "interval", "money");

    /** IntervalStyle sql_standard prints {@code -1 2:00:00}, in which the other styles take the hours as positive. */
    @Override
    public String unambiguous(ResultSetMetaData columns, int column, String expression) throws SQLException {
        String signed = "regexp_replace(" + asText(expression) + ", '((^|\")-[0-9]+ )([0-9])', E'\\\\1-\\\\3', 'g')";
        return switch (columns.getColumnTypeName(column)) {
            case "interval" -> signed;
            case "_interval" -> "CAST(" + signed + " AS text[])";
            default -> expression;
        };
    }

    /** The length of text and bytes is in their header. {@code pg_column_size} is of no use: it is the compressed size. */
    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        String name = columns.getColumnTypeName(column);
        ColumnType type = types.type(columns, column);
        String sql = "octet_length(" + (name.equals("bytea") || name.equals("bpchar") ? expression : asText(expression))
                + ")";
        return new ColumnSize(
                SHORT_TYPES.contains(name) ? ColumnSize.SHORT_BYTES : ColumnSize.declaredBytes(columns, column, type),
                type.element() != null
                        ? sql + " + CAST(cardinality(" + expression + ") AS bigint) * " + ColumnSize.ELEMENT_BYTES
                        : sql);
    }

    /**
     * From its sixth use, the driver would keep a statement on the server. That fails once the table has other columns, and its binary
     * results have other texts for points and arrays, and no time 24:00.
     */
    @Override
    public void limitFetches(Statement statement, int rows) throws SQLException {
        statement.setFetchSize(rows);
        if (statement.getClass().getName().startsWith("org.postgresql.")) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(0);
        }
    }

    /** The isolation may stay as it is: one statement reads the rows. */
    @Override
    public void isolate(Connection connection, int isolation) throws SQLException {
        connection.setReadOnly(true);
    }

    /** Outside a transaction, the driver loads a whole result. */
    @Override
    public boolean needsTransaction(int isolation) {
        return true;
    }

    /**
     * The planner expects a thousand rows of padding for each row, and would compile each statement. A synchronized scan
     * begins where the last one has stopped, so a table without a key would change its order.
     */
    @Override
    public List<String> setUpSnapshot(boolean runsUsersQuery) {
        return List.of(TextSettings.applyLocally(
                "('jit', 'off'), ('synchronize_seqscans', 'off'), " + TextSettings.rows(runsUsersQuery)));
    }

    /** The transaction is idle while the worker is busy. */
    @Override
    public List<String> beginSnapshot(Connection connection) {
        return List.of(
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
                "SELECT set_config(name, '0', true) FROM (VALUES ('idle_in_transaction_session_timeout'), ('transaction_timeout')) s (name)"
                        + " WHERE current_setting(name, true) <> '0'");
    }

    /**
     * A table looks empty if it was truncated, rewritten or created after the snapshot. {@code pg_class} then shows its former file, and the
     * function its present one. The locks include the tables behind a view, and partitions.
     */
    @Override
    public String rewrittenTablesQuery() {
        return """
                SELECT CAST(relation AS regclass) FROM pg_locks LEFT JOIN pg_class c ON c.oid = relation
                WHERE pid = pg_backend_pid() AND relation >= 16384 AND pg_relation_filenode(relation) <> COALESCE(relfilenode, 0)
                ORDER BY relation""";
    }

    @Override
    public String clockQuery() {
        return "SELECT CAST(floor(extract(epoch FROM clock_timestamp()) * 1000) AS bigint)";
    }

    /**
     * Reads the locks, which every user may see. A transaction locks its virtual id from its start, and a table or sequence from
     * before its first write or {@code nextval}. A prepared transaction keeps id and locks without a process. Autovacuum has no
     * user.
     */
    @Override
    public String openTransactionsQuery(boolean writersOnly) {
        String writers = "l.mode = 'RowExclusiveLock' AND l.database = d.oid";
        return """
                SELECT DISTINCT 'virtualtransaction ' || l.virtualtransaction || ' in pg_locks', NULL
                FROM pg_locks l
                JOIN pg_database d ON d.datname = current_database()
                LEFT JOIN pg_stat_activity a ON a.pid = l.pid
                WHERE (a.pid IS NULL
                       OR a.pid <> pg_backend_pid() AND a.usesysid IS NOT NULL AND a.application_name <> 'pg_dump')
                  AND (%s)""".formatted(writersOnly ? writers : writers + " OR l.locktype = 'virtualxid' AND a.datid = d.oid");
    }

    @Override
    public String hiddenTransactionsQuery() {
        return "SELECT 'the server is a standby; connect to the primary' WHERE pg_is_in_recovery()";
    }

    /** A table that was never analyzed has only the figure of the activity statistics. A partitioned table has none. */
    @Override
    public String rowEstimateQuery() {
        return WITH_PARTS + """
                SELECT CAST(sum(GREATEST(reltuples::bigint, pg_stat_get_live_tuples(oid))) AS bigint) FROM parts
                WHERE relkind IN ('r', 'm') HAVING count(*) > 0""";
    }

    @Override
    public String storedBytesQuery() {
        return WITH_PARTS + "SELECT CAST(sum(pg_table_size(oid)) AS bigint) FROM parts";
    }

    @Override
    public String restrictedTablesQuery() {
        return "SELECT n.nspname, c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                + " WHERE c.relrowsecurity AND row_security_active(c.oid)";
    }

    /** A policy {@code USING (true)} shows all rows, unless a restrictive one applies too. */
    @Override
    public String refusePoliciesQuery() {
        return """
                SELECT set_config('row_security', 'off', true) FROM pg_policies
                WHERE schemaname = ? AND tablename = ? AND cmd IN ('SELECT', 'ALL')
                    AND roles && ARRAY(SELECT rolname FROM pg_roles WHERE pg_has_role(oid, 'USAGE') UNION SELECT 'public')
                HAVING (bool_or(qual = 'true') AND bool_and(permissive = 'PERMISSIVE')) IS NOT TRUE
                    AND EXISTS (SELECT 1 FROM pg_class WHERE relrowsecurity)""";
    }

    @Override
    public String typeNamesQuery(List<String> columns, String from, String alias) {
        return """
                WITH RECURSIVE millrace_types (id, place) AS (
                  SELECT u.id::oid, u.place FROM (SELECT) one LEFT JOIN (SELECT * %s) %s ON FALSE,
                    unnest(ARRAY[pg_typeof(%s)]) WITH ORDINALITY u (id, place)
                  UNION ALL
                  SELECT CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, place FROM millrace_types JOIN pg_type ON oid = id
                  WHERE typtype = 'd' OR (typelem <> 0 AND typlen < 0))
                SELECT CASE typtype WHEN 'e' THEN 'ENUM' WHEN 'c' THEN 'record' ELSE format_type(id, -1) END
                FROM millrace_types JOIN pg_type ON oid = id
                WHERE NOT (typtype = 'd' OR (typelem <> 0 AND typlen < 0)) ORDER BY place""".formatted(from, alias, String.join("), pg_typeof(", columns));
    }

    /** The columns of the catalogs differ between versions, so they are read as JSON. A column gets no default that sorts by code points. */
    @Override
    public String collationsQuery(List<String> columns, String from, String alias) {
        return """
                SELECT (
                  SELECT c.collname || ': ' || l.locale || CASE WHEN c.collisdeterministic THEN '' ELSE ' nondeterministic' END
                    || CASE WHEN coalesce(j ->> 'collicurules', j ->> 'daticurules') IS NULL THEN '' ELSE ' with rules' END
                  FROM pg_collation c JOIN pg_database d ON d.datname = current_database(),
                    LATERAL (SELECT CASE c.collprovider WHEN 'd' THEN to_jsonb(d) ELSE to_jsonb(c) END) catalog (j),
                    LATERAL (SELECT CASE coalesce(j ->> 'collprovider', j ->> 'datlocprovider')
                      WHEN 'b' THEN 'C'
                      WHEN 'i' THEN coalesce(j ->> 'colllocale', j ->> 'colliculocale', j ->> 'collcollate', j ->> 'datlocale', j ->> 'daticulocale') || '-x-icu'
                      ELSE coalesce(j ->> 'collcollate', j ->> 'datcollate') END) l (locale)
                  WHERE strpos(u.name, c.collname) > 0
                    AND u.name = CASE WHEN pg_collation_is_visible(c.oid) THEN '' ELSE c.collnamespace::regnamespace || '.' END || quote_ident(c.collname)
                    AND c.collencoding IN (-1, d.encoding) AND NOT (u.place > 1 AND c.collprovider = 'd' AND l.locale ~* '^(C|POSIX|C[.]UTF-{0,1}8)$')
                  LIMIT 1)
                FROM unnest((SELECT ARRAY[pg_collation_for(''::text), pg_collation_for(%s::text)] COLLATE "C" FROM (SELECT) one LEFT JOIN (SELECT %s %s) %s ON FALSE))
                  WITH ORDINALITY u (name, place)
                ORDER BY u.place""".formatted(
                        String.join("::text), pg_collation_for(", columns), String.join(", ", columns), from, alias);
    }

    /** The driver's {@code adaptiveFetch} guesses from earlier rows, and its {@code maxResultBuffer} ends the connection. */
    @Override
    public String countdown(String first) {
        return "generate_series(" + first + ", 0, -1)";
    }

    @Override
    public ChangeLog log(Session session, LogOptions options) {
        return new PostgresLog(session.database().config(), session.database(), options);
    }

    @Override
    public Map<TableName, Published> publishedTables(Session session, String publication) {
        return session.database().call(handle -> GivenPublication.tables(handle.getConnection(), publication));
    }

    @Override
    public void requireFailover(Session session) {
        session.database().run(handle -> Failover.requireSupport(handle.getConnection()));
    }

    @Override
    public List<String> releaseLog(ConnectionConfig config, LogOptions options, Map<String, ?> position) {
        return SlotRelease.run(config, options, position);
    }

    /** A URL can force binary results, and users may have replaced the driver. */
    @Override
    public boolean hasTextBytes(ResultSetMetaData result) throws SQLException {
        boolean isText = result.getClass().getName().startsWith("org.postgresql.");
        for (int column = 1; isText && column <= result.getColumnCount(); column++) {
            isText = result.unwrap(PGResultSetMetaData.class).getFormat(column) == 0;
        }
        return isText;
    }
}
