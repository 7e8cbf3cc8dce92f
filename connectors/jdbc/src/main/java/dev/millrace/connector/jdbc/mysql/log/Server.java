package dev.millrace.connector.jdbc.mysql.log;

import com.github.shyiko.mysql.binlog.GtidSet;
import com.github.shyiko.mysql.binlog.MariadbGtidSet;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jspecify.annotations.Nullable;

/** Asks one server about its settings and its log. */
final class Server {

    private static final Set<Integer> DENIED = Set.of(1044, 1045, 1142, 1227);
    private static final long XA_COMMIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Session session;
    private final Map<String, String> variables;
    private final String identity;

    Server(Session session) {
        this.session = session;
        variables = pairs("""
                SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'log_bin', 'binlog_format', 'binlog_row_image',
                  'binlog_row_value_options', 'binlog_storage_engine', 'gtid_mode', 'gtid_domain_id', 'log_slave_updates',
                  'log_replica_updates', 'wsrep_on', 'lower_case_table_names', 'sync_binlog', 'innodb_flush_log_at_trx_commit')""");
        identity = text(identityQuery());
    }

    <T> List<T> list(String sql, RowMapper<T> mapper, Object... parameters) {
        return session.database()
                .call(handle -> handle.select(sql, parameters).map(mapper).list());
    }

    /** Returns the only value of a query; an empty text for NULL. */
    String text(String sql, Object... parameters) {
        return list(sql, (row, context) -> Objects.toString(row.getString(1), ""), parameters)
                .get(0);
    }

    private Map<String, String> pairs(String sql) {
        return list(sql, (row, context) -> Map.entry(row.getString(1), Objects.toString(row.getString(2), ""))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private long counter(String name) {
        return Long.parseLong(pairs("SHOW GLOBAL STATUS LIKE '" + name + "'").getOrDefault(name, "0"));
    }

    private boolean has(String variable, String value) {
        return value.equals(variables.get(variable));
    }

    boolean isMariaDb() {
        return variables.containsKey("gtid_domain_id");
    }

    boolean logsReplicatedChanges() {
        return has("log_slave_updates", "ON") || has("log_replica_updates", "ON");
    }

    /** Returns whether the log and the tables agree after a crash. */
    boolean syncsCommits() {
        return has("sync_binlog", "1") && has("innodb_flush_log_at_trx_commit", "1");
    }

    /** Returns a time shortly after the server's start, by its own clock. */
    long startedMs() {
        long uptimeSeconds = counter("Uptime");
        return session.now().minusSeconds(uptimeSeconds - 1).toEpochMilli();
    }

    /** Returns a name in the form in which this server compares it. */
    TableName folded(TableName name) {
        return has("lower_case_table_names", "0")
                ? name
                : new TableName(name.parts().stream()
                        .map(part -> part.toLowerCase(Locale.ROOT))
                        .toList());
    }

    /** Differs between the servers that replicate each other, and after changes that MariaDB has replicated past its log. */
    String identity() {
        return identity;
    }

    private String identityQuery() {
        return isMariaDb()
                ? "SELECT CONCAT(@@GLOBAL.server_id, '/', IF(@@log_slave_updates, '', @@gtid_slave_pos))"
                : "SELECT @@server_uuid";
    }

    /** One address may lead to several servers. */
    void requireSame(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(identityQuery())) {
            if (!row.next() || !identity.equals(row.getString(1))) {
                throw new SQLRecoverableException(
                        "another server has taken the place of the one whose binary log is read");
            }
        }
    }

    /** Returns the reason, with its remedy, why the settings leave changes out of the log; null if they don't. */
    @Nullable
    String unfitSetting() {
        if (variables.getOrDefault("version", "").matches("(5\\.[0-6]|10\\.[01])\\..*")) {
            return "the binary log is read from MySQL 5.7 and MariaDB 10.2 on; upgrade the server";
        }
        if (!has("log_bin", "ON")) {
            return "the binary log is off; start the server with --log-bin --binlog-format=ROW";
        }
        if (!variables.getOrDefault("binlog_storage_engine", "").isEmpty()) {
            return "the binary log is kept in InnoDB; start the server without --binlog-storage-engine";
        }
        String settings = Stream.of(
                        Map.entry("binlog_format", "ROW"),
                        Map.entry("binlog_row_image", "FULL"),
                        Map.entry("binlog_row_value_options", ""))
                .filter(needed -> variables.containsKey(needed.getKey()) && !has(needed.getKey(), needed.getValue()))
                .map(needed -> "SET GLOBAL " + needed.getKey() + " = '" + needed.getValue() + "';")
                .collect(Collectors.joining(" "));
        if (!settings.isEmpty()) {
            return "the binary log lacks whole rows; run this, and put the same into the server's option file: "
                    + settings;
        }
        // A statement such as TRUNCATE is filtered by its session's database, so each filter can hide changes of any
        // table.
        if (!status((row, context) -> row.getString(3) + row.getString(4)).isEmpty()) {
            return "the binary log is filtered; start the server without --binlog-do-db and --binlog-ignore-db";
        }
        String replica = variables.containsKey("log_replica_updates") ? "replica" : "slave";
        boolean hidesChanges = !logsReplicatedChanges()
                && (isMariaDb()
                        ? has("wsrep_on", "ON") || counter("Slaves_running") > 0
                        : !list("SHOW " + replica + " STATUS", (row, context) -> true)
                                .isEmpty());
        return hidesChanges
                ? "the server is a replica that does not log its updates; connect to the primary, or start it with --log-"
                        + replica + "-updates"
                : null;
    }

    static boolean isDenied(Exception e) {
        SQLException cause = Database.cause(e);
        return cause != null && DENIED.contains(cause.getErrorCode());
    }

    /** Returns the user as GRANT names it. */
    String account() {
        return Printable.line(
                "'" + text("SELECT CURRENT_USER()").replace("'", "''").replaceFirst("@(?!.*@)", "'@'") + "'");
    }

    private <T> T status(RowMapper<T> mapper) {
        boolean hasOldName =
                isMariaDb() || variables.getOrDefault("version", "").matches("(5|8\\.[01])\\..*");
        return session.database().call(handle -> {
            requireSame(handle.getConnection());
            return handle.select(hasOldName ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS")
                    .map(mapper)
                    .findFirst()
                    .orElseThrow(() -> new SQLRecoverableException("the binary log has been turned off"));
        });
    }

    /** Returns the end of the log. Queries may not see its last transactions yet. */
    Place end() {
        return status((row, context) -> new Place(row.getString(1), row.getLong(2)));
    }

    /** Returns the size of a file of the log; -1 if it is gone. */
    long size(String file) {
        return Long.parseLong(pairs("SHOW BINARY LOGS").getOrDefault(file, "-1"));
    }

    /** Returns the numbers of InnoDB's tables and partitions by their names; none if the user may not see them. */
    Map<String, String> innoDbTables() {
        boolean hasOldName =
                isMariaDb() || variables.getOrDefault("version", "").startsWith("5.");
        String query = "SELECT NAME, MAX(TABLE_ID) FROM information_schema.%s GROUP BY HEX(NAME), NAME"
                .formatted(hasOldName ? "INNODB_SYS_TABLES" : "INNODB_TABLES");
        return session.database().unlessRefused(() -> pairs(query)).orElse(Map.of());
    }

    GtidSet parse(String gtids) {
        return isMariaDb() ? new MariadbGtidSet(gtids) : new GtidSet(gtids);
    }

    boolean hasGtids() {
        return isMariaDb() || has("gtid_mode", "ON");
    }

    /** Returns all transactions of the server. MySQL adds one when queries see it. */
    GtidSet executed() {
        return parse(text(isMariaDb() ? "SELECT @@gtid_binlog_state" : "SELECT @@GLOBAL.gtid_executed"));
    }

    /** Returns the end of the log as GTIDs. */
    String last() {
        return isMariaDb() ? text("SELECT @@gtid_binlog_pos") : executed().toString();
    }

    /** Returns a test of whether queries see all transactions before a place. Not for MySQL with GTIDs. */
    BooleanSupplier visibility(Place place) {
        if (!isMariaDb()) {
            return new AnonymousCommits(place);
        }
        // MariaDB's position passes an XA COMMIT just before the tables do. Other prepared transactions may stay for
        // ever.
        List<String> prepared = prepared();
        long startNanos = System.nanoTime();
        return () -> {
            if (System.nanoTime() - startNanos < XA_COMMIT_NANOS && !Collections.disjoint(prepared, prepared())) {
                return false;
            }
            Map<String, String> status = pairs("SHOW STATUS LIKE 'Binlog_snapshot_%'");
            long offset = Long.parseLong(status.getOrDefault("Binlog_snapshot_position", "0"));
            return !new Place(status.getOrDefault("Binlog_snapshot_file", ""), offset).isBefore(place);
        };
    }

    private List<String> prepared() {
        return list("XA RECOVER", (row, context) -> row.getString(4));
    }

    /**
     * Without GTIDs, MySQL only counts the transactions that are logged and not yet committed. They commit in the log's order, so none
     * of them is before a place that has at least as many behind it. A new file waits for all commits of the last.
     */
    private final class AnonymousCommits implements BooleanSupplier {
        private Place counted;
        private long behind;

        AnonymousCommits(Place place) {
            counted = place;
        }

        @Override
        public boolean getAsBoolean() {
            if (counter("Ongoing_anonymous_transaction_count") <= behind
                    || !end().file().equals(counted.file())) {
                return true;
            }
            String sql = "SHOW BINLOG EVENTS IN '" + counted.file().replace("'", "''") + "' FROM " + counted.offset()
                    + " LIMIT 1000";
            for (Map.Entry<String, Long> event :
                    list(sql, (row, context) -> Map.entry(row.getString(3), row.getLong(5)))) {
                behind += event.getKey().equals("Anonymous_Gtid") ? 1 : 0;
                counted = new Place(counted.file(), event.getValue());
            }
            return false;
        }
    }
}
