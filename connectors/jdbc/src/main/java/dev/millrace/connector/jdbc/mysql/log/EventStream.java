package dev.millrace.connector.jdbc.mysql.log;

import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.ZstdInputStream;
import com.github.shyiko.mysql.binlog.GtidSet;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads a bounded number of bytes ahead on its own thread, and unpacks MySQL's compressed transactions on the way. */
final class EventStream implements AutoCloseable {

    private static final int QUEUED_BYTES_MAX = 1 << 20;

    private final DumpConnection connection;
    private final Thread thread;
    private final Semaphore room = new Semaphore(QUEUED_BYTES_MAX);

    /** An empty entry follows the last event. */
    private final BlockingQueue<Optional<Event>> queue = new LinkedBlockingQueue<>();

    private volatile @Nullable SQLException failure;

    EventStream(DumpConnection connection, String name) {
        this.connection = connection;
        thread = new Thread(this::run, name + "-binlog");
        thread.setDaemon(true);
    }

    /** Returns once the server has accepted the position. */
    void start(Server server, Place place, @Nullable GtidSet gtids) throws SQLException {
        connection.request(server, place, gtids);
        Event event;
        do {
            event = connection.read();
            room.acquireUninterruptibly(weight(event));
            queue.add(Optional.of(event));
        } while (event.type() != Event.FORMAT);
        thread.start();
    }

    @Nullable
    Event poll(long waitNanos) throws SQLException, InterruptedException {
        Optional<Event> next = queue.poll(waitNanos, TimeUnit.NANOSECONDS);
        if (next == null) {
            return null;
        }
        Event event = next.orElseThrow(() -> requireNonNull(failure));
        room.release(weight(event));
        return event;
    }

    /** Throws the failure that has ended the reading. */
    void check() throws SQLException {
        SQLException found = failure;
        if (found != null) {
            throw found;
        }
    }

    private void run() {
        try {
            while (true) {
                Event event = connection.read();
                if (event.type() == Event.COMPRESSED_TRANSACTION) {
                    unpack(event);
                } else {
                    put(event);
                }
            }
        } catch (SQLException e) {
            failure = e;
        } catch (InterruptedException e) {
            failure = new SQLRecoverableException("the binary log is closed", e);
        } catch (IOException | RuntimeException | Error e) {
            failure = new SQLException("the binary log can't be read: " + e, e);
        }
        queue.add(Optional.empty());
    }

    private void unpack(Event transaction) throws IOException, InterruptedException {
        Bytes body = transaction.body();
        while (body.packed() != 0) {
            body.skip(body.packed());
        }
        try (InputStream in = new BufferedInputStream(new ZstdInputStream(body.stream()))) {
            byte[] header = new byte[Event.HEADER_BYTES];
            while (in.readNBytes(header, 0, header.length) > 0) {
                Event part = Event.of(new Bytes(header));
                Bytes content = new Bytes(in.readNBytes(part.size() - header.length));
                put(new Event(
                        part.timeMs(),
                        part.type(),
                        part.serverId(),
                        part.size(),
                        transaction.end(),
                        part.flags(),
                        content));
            }
        }
    }

    private void put(Event event) throws InterruptedException {
        room.acquire(weight(event));
        queue.add(Optional.of(event));
    }

    private static int weight(Event event) {
        return Math.min(event.size(), QUEUED_BYTES_MAX);
    }

    /** Any thread. */
    @Override
    public void close() {
        thread.interrupt();
        connection.close();
    }
}
