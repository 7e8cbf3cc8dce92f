package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.github.shyiko.mysql.binlog.GtidSet;
import com.github.shyiko.mysql.binlog.MariadbGtidSet;
import com.github.shyiko.mysql.binlog.network.protocol.command.Command;
import com.github.shyiko.mysql.binlog.network.protocol.command.DumpBinaryLogCommand;
import com.github.shyiko.mysql.binlog.network.protocol.command.DumpBinaryLogGtidCommand;
import dev.millrace.connector.jdbc.database.ConnectionConfig;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.socket.Reader;
import org.mariadb.jdbc.client.socket.Writer;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.export.ExceptionFactory;
import org.mariadb.jdbc.message.ClientMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection on which the server sends its log. It is the JDBC driver's, so the URL's hosts, TLS and logins hold for it as for
 * queries. One thread, but for {@link #close}.
 */
final class DumpConnection implements AutoCloseable {

    /** The server's error for a log that it can't send. */
    static final int UNREADABLE = 1236;

    private static final Logger LOG = LoggerFactory.getLogger(DumpConnection.class);
    private static final int SILENCE_MS_MAX = 60_000;

    /** No event is taken during a load, so the server must wait long. Capability 4 is that of MariaDB's GTIDs. */
    private static final String SET_UP = "SET @master_binlog_checksum = 'NONE', @source_binlog_checksum = 'NONE',"
            + " @master_heartbeat_period = 500000000, @source_heartbeat_period = 500000000, @mariadb_slave_capability = 4,"
            + " @slave_uuid = UUID(), @replica_uuid = @slave_uuid, net_write_timeout = 86400";

    private final Connection connection;
    private volatile @Nullable Reader packets;
    private int checksumBytes;

    DumpConnection(ConnectionConfig config) throws SQLException {
        connection = config.open(Map.of());
    }

    /** Asks for the transactions that are not among the GTIDs; without these, for the log from a place on. */
    void request(Server server, Place place, @Nullable GtidSet gtids) throws SQLException {
        // The server ends an older connection with the same id.
        long id = ThreadLocalRandom.current().nextLong(1L << 31, 1L << 32);
        Command command = new DumpBinaryLogCommand(id, place.file(), place.offset());
        server.requireSame(connection);
        try (Statement statement = connection.createStatement()) {
            statement.execute(SET_UP);
            if (gtids instanceof MariadbGtidSet) {
                statement.execute("SET @slave_connect_state = '" + gtids + "'");
            } else if (gtids != null) {
                command = new DumpBinaryLogGtidCommand(id, "", Place.FIRST_OFFSET, gtids);
            }
        }
        int timeoutMs = connection.getNetworkTimeout();
        connection.setNetworkTimeout(
                Runnable::run, timeoutMs == 0 ? SILENCE_MS_MAX : Math.min(timeoutMs, SILENCE_MS_MAX));
        connection.unwrap(org.mariadb.jdbc.Connection.class).getClient().execute(new Request(command), false);
    }

    Event read() throws SQLException {
        byte[] packet;
        try {
            packet = requireNonNull(packets).readPacket(false);
        } catch (IOException e) {
            throw new SQLRecoverableException("the connection to the binary log is lost: " + e.getMessage(), e);
        }
        if (packet[0] == -1) {
            Bytes error = new Bytes(packet).ahead(1);
            int code = error.integer(2);
            throw new SQLRecoverableException(error.ahead("#HY000".length()).text(UTF_8), "HY000", code);
        }
        if (packet[0] != 0) {
            throw new SQLRecoverableException("the server has stopped sending its binary log");
        }
        int end = packet.length - checksumBytes;
        Event event = Event.of(new Bytes(packet, 1, end));
        if (event.type() == Event.FORMAT) {
            checksumBytes = packet[packet.length - 5] == 1 ? 4 : 0;
        } else if (checksumBytes > 0 && !event.changesNothing()) {
            CRC32 checksum = new CRC32();
            checksum.update(packet, 1, end - 1);
            if (checksum.getValue() != new Bytes(packet).ahead(end).littleEndian(4)) {
                throw new SQLRecoverableException(
                        "the binary log has a wrong checksum; if that lasts, purge its file, and all tables are read again",
                        "HY000",
                        UNREADABLE);
            }
        }
        return event;
    }

    /** The driver's own close would wait for a running read. */
    @Override
    public void close() {
        try (connection) {
            Reader open = packets;
            if (open != null) {
                open.close();
            }
        } catch (IOException | SQLException e) {
            LOG.debug("Connection to the binary log not closed: error={}", e.getMessage());
        }
    }

    /** Sends a command, and takes the driver's reader for the endless answer. */
    private final class Request implements ClientMessage, Completion {
        private final Command command;

        Request(Command command) {
            this.command = command;
        }

        @Override
        public int encode(Writer writer, Context context) throws IOException {
            writer.initPacket();
            writer.writeBytes(command.toByteArray());
            writer.flush();
            return 1;
        }

        @Override
        public Completion readPacket(
                org.mariadb.jdbc.Statement statement,
                int fetchSize,
                long maxRows,
                int concurrency,
                int type,
                boolean closes,
                Reader reader,
                Writer writer,
                Context context,
                ExceptionFactory exceptions,
                ClosableLock lock,
                boolean traces,
                ClientMessage message,
                Consumer<String> redirect) {
            packets = reader;
            return this;
        }
    }
}
