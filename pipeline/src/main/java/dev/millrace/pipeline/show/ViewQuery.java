package dev.millrace.pipeline.show;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.end.SqlAccess;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the query of a view, on a new connection each time. A failure is a {@link PipelineException}. Any thread.
 *
 * @param users the loaders of the connectors with this database
 */
public record ViewQuery(Pipeline.View view, Ends ends, List<ClassLoader> users) {

    private static final Logger LOG = LoggerFactory.getLogger(ViewQuery.class);
    private static final int TABLES_MAX = 10;

    private interface Reader {
        Rows read(Connection connection) throws SQLException;
    }

    /** Returns nothing while a table of the query does not exist, since no record has reached its sink. */
    public Optional<Rows> rows(int rowsMax) {
        return ifTablesExist(connection -> {
            try (Statement statement = connection.createStatement()) {
                return read(statement, rowsMax, Integer.MAX_VALUE);
            }
        });
    }

    /** Like {@link #rows}, for a query that is repeated unattended: it has limits, and its transaction is rolled back. */
    public Optional<Rows> boundedRows(int rowsMax, int lengthMax, Duration timeout) {
        return ifTablesExist(connection -> {
            connection.setAutoCommit(false);
            var deadline = new CompletableFuture<Boolean>();
            try (Statement statement = connection.createStatement()) {
                // SQLite's query timeout covers only the wait for a lock.
                var unused = deadline.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionallyAsync(late -> cancel(statement));
                return read(statement, rowsMax, lengthMax);
            } catch (SQLException e) {
                throw deadline.isDone()
                        ? new SQLTimeoutException(
                                "no result within " + timeout.toSeconds() + " s; add an index or a condition", e)
                        : e;
            } finally {
                deadline.complete(true);
                if (!connection.isClosed()) {
                    connection.rollback();
                }
            }
        });
    }

    private static boolean cancel(Statement statement) {
        try {
            statement.cancel();
            return true;
        } catch (SQLException e) {
            LOG.warn("A query of show: is not cancelled: state={}", e.getSQLState());
            return false;
        }
    }

    private Rows read(Statement statement, int rowsMax, int lengthMax) throws SQLException {
        statement.setMaxRows(rowsMax + 1); // Some drivers hold all rows of a result in memory.
        try (ResultSet result = statement.executeQuery(view.query())) {
            return Rows.read(result, rowsMax, lengthMax);
        }
    }

    private Optional<Rows> ifTablesExist(Reader reader) {
        try (Connection connection = connect()) {
            return Optional.of(reader.read(connection));
        } catch (SQLException e) {
            if (sql().isMissingTable(view.url(), e)) {
                return Optional.empty();
            }
            throw failure(e);
        }
    }

    /** Explains a missing table. Its name may be misspelt, or its topic may have had no record. */
    public String missingTable() {
        try (Connection connection = connect();
                ResultSet tables = connection
                        .getMetaData()
                        .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {
                            "TABLE", "BASE TABLE"
                        })) {
            List<String> names = new ArrayList<>();
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME"));
            }
            names.removeIf(sql()::isInternal);
            return names.isEmpty()
                    ? "no table was made"
                    : "a table of the query does not exist; the database has "
                            + String.join(", ", names.subList(0, Math.min(names.size(), TABLES_MAX)))
                            + (names.size() > TABLES_MAX ? " and more" : "");
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private PipelineException failure(SQLException e) {
        String reason = sql().explain(view.url(), e).replace(view.url(), shownUrl());
        return new PipelineException("show: '" + view.query() + "' failed on " + shownUrl() + ": " + reason, e);
    }

    /** Returns the URL without its settings and user, which may contain a password. */
    private String shownUrl() {
        return view.url().replaceFirst("[;?].*", "").replaceFirst("(//|:thin:).*@", "$1");
    }

    private Connection connect() throws SQLException {
        Map<String, String> login = new HashMap<>();
        if (view.user() != null) {
            login.put("user", view.user());
        }
        if (view.password() != null) {
            login.put("password", view.password());
        }
        Connection connection = sql().connect(view.url(), login, users);
        if (connection == null) {
            throw new PipelineException("show: no JDBC driver on the plugin path takes " + shownUrl());
        }
        return connection;
    }

    private SqlAccess sql() {
        return ends.sql(view.url()).orElseGet(() -> new SqlAccess() {});
    }
}
