package dev.millrace.connector.jdbc.dialect;

import dev.millrace.rows.contract.problem.Code;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A request for a connection.
 *
 * @param zone of the session, which converts text and dates to moments
 * @param given the user, the password and other properties that the settings give to the driver
 * @param mayCreate false if a missing embedded database is an error
 */
public record Login(String url, ZoneId zone, Map<String, String> given, boolean mayCreate) {

    /** Connects with a driver. The {@link #given} properties override the dialect's own. */
    public Connection open(Driver driver, String driverUrl, Map<String, String> own) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(own);
        properties.putAll(given);
        Connection opened = driver.connect(driverUrl, properties);
        if (opened == null) {
            throw Code.INVALID_SETTING.error(
                    "{connection.url}: {} does not take this URL",
                    driver.getClass().getName());
        }
        return opened;
    }

    /**
     * Returns the first of these drivers that the plugin has; for a URL that only {@code dialect.name} explains, any that takes it.
     * DriverManager may not see the drivers of a plugin's class loader.
     */
    public Driver driver(String... classNames) throws SQLException {
        ClassLoader plugin = Login.class.getClassLoader();
        if (Dialects.of(url) == null) {
            for (Driver driver : ServiceLoader.load(Driver.class, plugin)) {
                if (driver.acceptsURL(url)) {
                    return driver;
                }
            }
            throw Code.INVALID_SETTING.error(
                    "{connection.url}: no driver takes this URL; put its jar into the plugin's folder");
        }
        ClassNotFoundException missing = null;
        for (String name : classNames) {
            try {
                return Class.forName(name, true, plugin)
                        .asSubclass(Driver.class)
                        .getConstructor()
                        .newInstance();
            } catch (ClassNotFoundException e) {
                missing = e;
            } catch (ReflectiveOperationException e) {
                throw new ConnectException("the driver " + name + " can't be used", e);
            }
        }
        throw new ConnectException(
                "the driver " + classNames[0] + " is missing; put its jar into the plugin's folder", missing);
    }
}
