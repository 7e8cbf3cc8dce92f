package dev.millrace.connector.jdbc.postgres.log;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.source.log.NoLogException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.Map;
import org.postgresql.PGConnection;

/** Detects a pooler such as PgBouncer. If its pool is too small, the mirror would wait for connections that it holds itself. */
final class Pooler {

    /** A full pool never answers, and a loaded server may take seconds for a login. */
    private static final String TIMEOUT_SECONDS = "10";

    private Pooler() {}

    /** A pooler makes up the process id that it gives to a client. So do some proxies without a pool. */
    static boolean mayServe(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class)
                && new Queries(connection)
                        .holds(
                                "pg_backend_pid() <> ?",
                                connection.unwrap(PGConnection.class).getBackendPID());
    }

    /**
     * Checks that one more connection gets an answer.
     *
     * @param hasWorked whether the mirror has read the log before, and so retries and keeps its slot
     */
    static void requireRoom(ConnectionConfig config, boolean hasWorked) throws SQLException, NoLogException {
        try (Connection probe = config.open(Map.of("socketTimeout", TIMEOUT_SECONDS))) {
            new Queries(probe).run("SELECT 1");
        } catch (SQLException e) {
            if (!(e.getCause() instanceof SocketTimeoutException)) {
                throw e;
            }
            String reason =
                    "the pooler has no free connection, and the log needs up to four; enlarge its pool, connect without it, or set mirror.log=false.";
            if (hasWorked) {
                throw new SQLTransientException(reason);
            }
            throw new NoLogException(reason);
        }
    }
}
