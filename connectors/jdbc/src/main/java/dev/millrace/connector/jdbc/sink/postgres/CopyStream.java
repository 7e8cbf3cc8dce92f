package dev.millrace.connector.jdbc.sink.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.sink.row.Row;
import dev.millrace.connector.jdbc.sql.PostgresText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/** Streams rows in the text format of COPY. The server works on one piece while the next is encoded. */
final class CopyStream implements AutoCloseable {

    private static final int PIECE_BYTES = 32 * 1024;

    private final CopyIn copy;
    private final byte[] piece;
    private int size;

    private CopyStream(Connection connection, String sql) throws SQLException {
        this.piece = new byte[PIECE_BYTES];
        this.copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(sql);
    }

    static void send(Connection connection, String sql, List<Row> rows) throws SQLException {
        try (CopyStream stream = new CopyStream(connection, sql)) {
            for (Row row : rows) {
                stream.row(row.values());
            }
            stream.flush();
            stream.copy.endCopy();
        }
    }

    private void row(@Nullable Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            if (value == null) {
                put('\\');
                put('N');
            } else {
                text(PostgresText.of(value));
            }
            put(i == values.length - 1 ? '\n' : '\t');
        }
    }

    private void text(String text) throws SQLException {
        int plain = Math.min(text.length(), piece.length - size);
        int start = size;
        for (int i = 0; i < plain; i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '\\') {
                plain = i;
                break;
            }
            piece[start + i] = (byte) c;
        }
        size += plain;
        if (plain < text.length()) {
            escaped(text.substring(plain).getBytes(UTF_8));
        }
    }

    private void escaped(byte[] text) throws SQLException {
        for (byte b : text) {
            int escape =
                    switch (b) {
                        case '\\' -> '\\';
                        case '\n' -> 'n';
                        case '\r' -> 'r';
                        case '\t' -> 't';
                        default -> 0;
                    };
            if (escape == 0) {
                put(b);
            } else {
                put('\\');
                put(escape);
            }
        }
    }

    private void put(int b) throws SQLException {
        if (size == piece.length) {
            flush();
        }
        piece[size++] = (byte) b;
    }

    /** A piece may end anywhere, also within a character. */
    private void flush() throws SQLException {
        copy.writeToCopy(piece, 0, size);
        size = 0;
    }

    /** The driver blocks all other use of the connection until the COPY has ended. */
    @Override
    public void close() throws SQLException {
        if (copy.isActive()) {
            copy.cancelCopy();
        }
    }
}
