package dev.millrace.pipeline.simulation.database;

import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.events.Moment;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** A database that takes one writer at a time, and can be down, locked or slow. Its readers wait for nothing. */
public final class Server implements AutoCloseable {

    private static final Map<String, Server> BY_URL = new HashMap<>();
    private static final long LOCK_TIMEOUT_MS = 4_000;

    /** The sink asks for this limit by default. */
    private static final long IDLE_TIMEOUT_MS = 8_000;

    final Events events;
    final Moment statement;

    private final Path file;
    private final Connection own;
    private final Set<ServerConnection> connections = new LinkedHashSet<>();
    private ServerConnection writer;
    private Runnable onCommit = () -> {};
    private long downUntilMs;
    private long lockedUntilMs;
    private int snapshots;

    /** @param statement the moment before each statement of a client */
    public Server(String name, Path folder, Events events, Moment statement) throws SQLException {
        this.file = folder.resolve(name + ".db");
        this.events = events;
        this.statement = statement;
        this.own = open(file);
        execute("PRAGMA journal_mode = WAL");
        BY_URL.put(urlOf(name), this);
        SimulatedProcess.own(this);
    }

    public static String urlOf(String name) {
        return "jdbc:sqlite:" + name;
    }

    static Server at(String url) {
        return BY_URL.get(url);
    }

    static Connection open(Path file) throws SQLException {
        var settings = new Properties();
        settings.putAll(Map.of("synchronous", "OFF", "busy_timeout", "0", "jdbc.get_generated_keys", "false"));
        return DriverManager.getConnection("jdbc:sqlite:" + file, settings);
    }

    /** Runs a statement of the simulation itself, which no fault meets. */
    void execute(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement prepared = own.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                prepared.setObject(i + 1, parameters[i]);
            }
            prepared.execute();
        }
    }

    /** Changes rows as an administrator would, between the transactions of the clients. */
    public void edit(String sql) throws SQLException {
        Scheduler.await(() -> writer == null, Scheduler.FOREVER);
        execute(sql);
        onCommit.run();
    }

    /** Returns the committed rows of a query. */
    public List<Map<String, Object>> query(String sql) throws SQLException {
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Statement query = own.createStatement();
                ResultSet result = query.executeQuery(sql)) {
            List<String> columns = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                columns.add(result.getMetaData().getColumnName(i));
            }
            while (result.next()) {
                Map<String, Object> row = new HashMap<>();
                for (int i = 0; i < columns.size(); i++) {
                    row.put(columns.get(i), result.getObject(i + 1));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Copies the present state, and returns the statement that begins a transaction on it. */
    String exportSnapshot() throws SQLException {
        Path copy = file.resolveSibling("snapshot-" + snapshots++ + ".db");
        execute("VACUUM INTO ?", copy.toString());
        return ServerConnection.IMPORT_SNAPSHOT + copy.getFileName();
    }

    Path fileOf(String snapshot) {
        return file.resolveSibling(snapshot);
    }

    /** Sets the listener for each commit of a client's changes. */
    public void onCommit(Runnable listener) {
        onCommit = listener;
    }

    Connection connect() throws SQLException {
        Scheduler.latency();
        requireUp();
        var connection = new ServerConnection(this, open(file));
        connections.add(connection);
        return connection.asJdbc();
    }

    void requireUp() throws SQLException {
        if (Scheduler.time().nowMs() < downUntilMs) {
            throw new SQLException("Connection refused", "08001");
        }
    }

    /** Breaks all connections, and refuses new ones for a time. */
    public void goDown(long durationMs) {
        downUntilMs = Math.max(downUntilMs, Scheduler.time().nowMs() + durationMs);
        List.copyOf(connections).forEach(ServerConnection::breakOff);
    }

    /** Keeps further transactions from writing for a time, as an administrator's lock would. */
    public void lock(long durationMs) {
        lockedUntilMs = Math.max(lockedUntilMs, Scheduler.time().nowMs() + durationMs);
    }

    /** Waits for the turn to write. Like a real server, it ends a transaction that stays idle. */
    void beginWriting(ServerConnection connection) throws SQLException {
        long endMs = Scheduler.time().nowMs() + LOCK_TIMEOUT_MS;
        for (long nowMs = Scheduler.time().nowMs();
                writer != null || nowMs < lockedUntilMs;
                nowMs = Scheduler.time().nowMs()) {
            if (writer != null && nowMs - writer.usedMs() > IDLE_TIMEOUT_MS) {
                events.count("target: an idle transaction is ended");
                writer.breakOff();
            } else if (nowMs >= endMs) {
                events.count("target: a lock times out");
                throw new SQLTransientException("Lock wait timeout exceeded", "55P03");
            } else {
                Scheduler.await(() -> writer == null && Scheduler.time().nowMs() >= lockedUntilMs, 200);
            }
        }
        connection.requireOpen();
        writer = connection;
    }

    void endWriting(ServerConnection connection, boolean hasCommitted) {
        if (connection.equals(writer)) {
            writer = null;
            if (hasCommitted) {
                onCommit.run();
            }
        }
    }

    void onClosed(ServerConnection connection) {
        endWriting(connection, false);
        connections.remove(connection);
    }

    @Override
    public void close() throws SQLException {
        own.close();
    }
}
