package dev.millrace.cli.run;

import dev.millrace.cli.TextTable;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;

/** Runs a query and returns its rows as text. JDBC drivers come from the connectors' plugin folders. */
final class QueryView {

    private static final int ROWS_MAX = 50;
    private static final int TABLES_MAX = 10;

    /** The sink stores its offsets in this table. */
    private static final String OFFSETS_TABLE = "millrace_sink_offsets";

    /** The standard's, H2's for an empty database, PostgreSQL's. */
    private static final Set<String> NO_SUCH_TABLE = Set.of("42S02", "42S04", "42P01");

    /** H2's state for a table that exists in another letter case. */
    private static final String OTHER_CASE = "42S03";

    private final ClassLoader drivers;

    QueryView(ClassLoader drivers) {
        this.drivers = drivers;
    }

    String render(Pipeline.View view) {
        return rows(view).orElseGet(() -> "  nothing: " + missingTable(view) + "\n");
    }

    /** The name may be misspelt, or its topic may have had no record. */
    private String missingTable(Pipeline.View view) {
        try (Connection connection = connect(view);
                ResultSet tables = connection
                        .getMetaData()
                        .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {
                            "TABLE", "BASE TABLE"
                        })) {
            List<String> names = new ArrayList<>();
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME"));
            }
            names.removeIf(name -> name.equalsIgnoreCase(OFFSETS_TABLE));
            return names.isEmpty()
                    ? "no table was made"
                    : "a table of the query does not exist; the database has "
                            + String.join(", ", names.subList(0, Math.min(names.size(), TABLES_MAX)))
                            + (names.size() > TABLES_MAX ? " and more" : "");
        } catch (SQLException e) {
            throw failure(view, e);
        }
    }

    /** Returns nothing while a table of the query does not exist, since no record has reached its sink. */
    Optional<String> rows(Pipeline.View view) {
        try (Connection connection = connect(view);
                var statement = connection.createStatement();
                ResultSet rows = firstRows(statement, view.query())) {
            var meta = rows.getMetaData();
            List<String> header = new ArrayList<>();
            for (int c = 1; c <= meta.getColumnCount(); c++) {
                header.add(meta.getColumnLabel(c));
            }
            var table = new TextTable(header);
            int count = 0;
            while (count < ROWS_MAX && rows.next()) {
                List<String> row = new ArrayList<>();
                for (int c = 1; c <= header.size(); c++) {
                    String value = rows.getString(c);
                    row.add(value == null ? "" : value);
                }
                table.add(row);
                count++;
            }
            boolean hasMore = count == ROWS_MAX && rows.next();
            return Optional.of(
                    table.render() + (hasMore ? "  and more rows: only the first " + ROWS_MAX + " are shown\n" : ""));
        } catch (SQLException e) {
            if (isMissingTable(e)) {
                return Optional.empty();
            }
            throw failure(view, e);
        }
    }

    private static UserError failure(Pipeline.View view, SQLException e) {
        String reason = OTHER_CASE.equals(e.getSQLState())
                ? "the table's name has another letter case: put the names of tables and columns in double quotes"
                : String.valueOf(e.getMessage()).replace(view.url(), shown(view.url()));
        return new UserError("show: '" + view.query() + "' failed on " + shown(view.url()) + ": " + reason, e);
    }

    /** Some drivers hold all rows of a result in memory. */
    private static ResultSet firstRows(Statement statement, String query) throws SQLException {
        statement.setMaxRows(ROWS_MAX + 1);
        return statement.executeQuery(query);
    }

    private static boolean isMissingTable(SQLException error) {
        String state = error.getSQLState();
        // SQLite's driver has no states.
        return state == null
                ? String.valueOf(error.getMessage()).contains("(no such table: ")
                : NO_SUCH_TABLE.contains(state);
    }

    boolean hasDriver(Pipeline.View view) {
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, drivers)) {
                if (driver.acceptsURL(view.url())) {
                    return true;
                }
            }
            return false;
        } catch (SQLException e) {
            return true; // The driver refuses the URL, which the query reports.
        }
    }

    /** Returns the URL without its settings and user, which may contain a password. */
    private static String shown(String url) {
        return url.replaceFirst("[;?].*", "").replaceFirst("(//|:thin:).*@", "$1");
    }

    private Connection connect(Pipeline.View view) throws SQLException {
        var properties = new Properties();
        if (view.user() != null) {
            properties.setProperty("user", view.user());
        }
        if (view.password() != null) {
            properties.setProperty("password", view.password());
        }
        for (Driver driver : ServiceLoader.load(Driver.class, drivers)) {
            if (driver.acceptsURL(view.url())) {
                Connection connection = driver.connect(view.url(), properties);
                if (connection != null) {
                    return connection;
                }
            }
        }
        throw new UserError("show: no JDBC driver on the plugin path takes " + shown(view.url()));
    }
}
