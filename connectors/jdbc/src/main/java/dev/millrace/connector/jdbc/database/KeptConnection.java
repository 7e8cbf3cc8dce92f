package dev.millrace.connector.jdbc.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.jdbi.v3.core.ConnectionFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one connection open while it works, because a database in memory ends with its last connection. {@link
 * DatabaseThread} only.
 */
final class KeptConnection implements ConnectionFactory, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeptConnection.class);
    private static final int VALID_TIMEOUT_S = 4;

    private final ConnectionConfig config;
    private final int idleTimeoutMs;
    private final boolean sharesFile;
    private @Nullable Connection connection;

    /** @param idleTimeoutMs the limit of an idle transaction; 0 for none */
    KeptConnection(ConnectionConfig config, int idleTimeoutMs) {
        this.config = config;
        this.idleTimeoutMs = idleTimeoutMs;
        this.sharesFile = config.dialect().releaseAfterMs(config.url()) > 0;
    }

    @Override
    public Connection openConnection() throws SQLException {
        Connection kept = connection;
        // The connection to a shared file breaks only with a failure, after which it is closed.
        if (kept != null && (sharesFile || kept.isValid(VALID_TIMEOUT_S))) {
            return kept;
        }
        close();
        Connection opened = config.open(Map.of(), idleTimeoutMs);
        connection = opened;
        return opened;
    }

    /** Keeps the connection open for the next use. */
    @Override
    public void closeConnection(Connection used) {}

    @Override
    public void close() {
        Connection kept = connection;
        connection = null;
        if (kept != null) {
            try {
                kept.close();
            } catch (SQLException e) {
                LOG.debug("connection not closed: error={}", config.explain(e));
            }
        }
    }
}
