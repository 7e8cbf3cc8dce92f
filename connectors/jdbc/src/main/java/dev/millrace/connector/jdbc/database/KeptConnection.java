package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.h2.EmbeddedH2;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import org.apache.kafka.connect.errors.ConnectException;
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
    private final List<String> setUp;
    private @Nullable Connection connection;

    /** @param idleTimeoutMs the limit of an idle transaction; 0 for none */
    KeptConnection(ConnectionConfig config, int idleTimeoutMs) {
        this.config = config;
        this.setUp = new ArrayList<>(config.dialect().setUp(config.zone()));
        if (idleTimeoutMs > 0) {
            setUp.addAll(config.dialect().limitIdleTransactions(idleTimeoutMs));
        }
    }

    @Override
    public Connection openConnection() throws SQLException {
        Connection kept = connection;
        if (kept != null && kept.isValid(VALID_TIMEOUT_S)) {
            return kept;
        }
        close();
        Connection opened = open();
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

    private Connection open() throws SQLException {
        try {
            return open(true, Map.of());
        } catch (SQLException e) {
            if (!config.dialect().needsAdmin(e)) {
                throw e;
            }
            return open(false, Map.of());
        }
    }

    Connection open(boolean admin, Map<String, String> further) throws SQLException {
        Dialect.Access access = config.dialect().access(config.url(), config.zone(), admin);
        Properties properties = new Properties();
        properties.putAll(access.properties());
        properties.putAll(config.driverProperties());
        properties.putAll(further);
        if (config.user() != null) {
            properties.put("user", config.user());
        }
        if (config.password() != null) {
            properties.put("password", config.password());
        }
        Driver driver = driver(config.dialect().drivers(), access.url());
        Connection opened = driver.connect(access.url(), properties);
        if (opened == null) {
            throw new ConnectException(
                    ConnectionConfig.URL + ": " + driver.getClass().getName() + " does not take "
                            + config.dialect().shown(config.url()));
        }
        try (Statement statement = opened.createStatement()) {
            for (String sql : setUp) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            opened.close();
            throw e;
        }
        if (access.durable()) {
            EmbeddedH2.writeCommitsAtOnce(opened);
        }
        return opened;
    }

    /**
     * Returns the dialect's driver, or any other in the plugin that takes the URL. Avoids DriverManager, which may not see
     * drivers of a plugin's class loader.
     */
    private static Driver driver(List<String> names, String url) throws SQLException {
        if (Dialects.of(url) == null) {
            for (Driver driver : ServiceLoader.load(Driver.class, KeptConnection.class.getClassLoader())) {
                if (driver.acceptsURL(url)) {
                    return driver;
                }
            }
            throw new ConnectException(
                    ConnectionConfig.URL + ": no driver takes this URL; put its jar into the plugin's folder");
        }
        for (String name : names) {
            try {
                return Class.forName(name, true, KeptConnection.class.getClassLoader())
                        .asSubclass(Driver.class)
                        .getConstructor()
                        .newInstance();
            } catch (ClassNotFoundException e) {
                LOG.debug("driver not there: class={}", name);
            } catch (ReflectiveOperationException e) {
                throw new ConnectException("the driver " + name + " can't be used", e);
            }
        }
        throw new ConnectException("the driver " + names.get(0) + " is missing; put its jar into the plugin's folder");
    }
}
