package dev.millrace.rows.contract.end;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** An {@link EndType} implements this if the queries of {@code show:} can read its URLs. The defaults are those of standard SQL. */
public interface SqlAccess {

    /**
     * Opens a database. Returns null if no driver takes the URL.
     *
     * @param users the class loaders of its connectors. Their drivers come first, since a second driver can't open an embedded database
     */
    default @Nullable Connection connect(String url, Map<String, String> login, List<ClassLoader> users)
            throws SQLException {
        var properties = new Properties();
        properties.putAll(login);
        List<ClassLoader> loaders = new ArrayList<>(users);
        loaders.add(getClass().getClassLoader());
        for (ClassLoader loader : loaders) {
            for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
                if (driver.acceptsURL(url)) {
                    return driver.connect(url, properties);
                }
            }
        }
        return null;
    }

    /** Returns the URL with which a query finds a sink's tables without quoting their names. The sink opens the same URL. */
    default String forQueries(String url) {
        return url;
    }

    default boolean isMissingTable(String url, SQLException error) {
        return "42S02".equals(error.getSQLState());
    }

    /** Returns the cause of a query's failure, with a remedy if one is known. */
    default String explain(String url, SQLException error) {
        return String.valueOf(error.getMessage());
    }

    /** Returns whether a sink keeps its own state in a table. */
    default boolean isInternal(String table) {
        return false;
    }
}
