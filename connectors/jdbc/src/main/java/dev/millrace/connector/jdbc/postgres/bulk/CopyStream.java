package dev.millrace.connector.jdbc.postgres.bulk;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/** Sends the data of a COPY in pieces. The server works on one piece while the next is encoded. */
public final class CopyStream implements AutoCloseable {

    private static final int PIECE_BYTES = 64 * 1024;

    private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    private final CopyIn copy;

    CopyStream(Connection connection, String sql) throws SQLException {
        this.copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(sql);
    }

    /** Returns the buffer, with room for a short value of this size. */
    ByteBuffer reserve(int bytes) throws SQLException {
        if (piece.remaining() < bytes) {
            flush();
        }
        return piece;
    }

    /** A piece may end anywhere, also within a character. */
    void write(byte[] bytes, int from, int to) throws SQLException {
        for (int next = from; next < to; ) {
            int length = Math.min(to - next, reserve(1).remaining());
            piece.put(bytes, next, length);
            next += length;
        }
    }

    private void flush() throws SQLException {
        copy.writeToCopy(piece.array(), 0, piece.position());
        piece.clear();
    }

    /** Waits until the server has taken all rows. */
    void finish() throws SQLException {
        flush();
        copy.endCopy();
    }

    /** The driver blocks all other use of the connection until the COPY has ended. */
    @Override
    public void close() throws SQLException {
        if (copy.isActive()) {
            copy.cancelCopy();
        }
    }

    /** Copies rows through a temporary file into a table that this transaction has truncated. All snapshots see them. */
    public static void copyFrozen(Connection connection, String from, String into) throws SQLException {
        CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
        try (var file = FileChannel.open(
                Files.createTempFile("millrace", ".rows"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            var out = new BufferedOutputStream(Channels.newOutputStream(file));
            copy.copyOut("COPY " + from + " TO STDOUT", out);
            out.flush();
            copy.copyIn("COPY " + into + " FROM STDIN (FREEZE)", Channels.newInputStream(file.position(0)));
        } catch (IOException e) {
            throw new SQLException("a temporary file in java.io.tmpdir has failed: " + e.getMessage(), e);
        }
    }
}
