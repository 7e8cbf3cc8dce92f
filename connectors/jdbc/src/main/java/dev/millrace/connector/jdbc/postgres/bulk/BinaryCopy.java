package dev.millrace.connector.jdbc.postgres.bulk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends rows in the binary format of COPY, which saves the server a third of its work. */
final class BinaryCopy {

    /** The signature, no flags and no extension. */
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(ISO_8859_1);

    private static final int NULL = -1;
    private static final short TRAILER = -1;

    private final BinaryType[] types;

    BinaryCopy(List<BinaryType> types) {
        this.types = types.toArray(BinaryType[]::new);
    }

    /** Returns whether each value has a binary form. */
    boolean takes(List<SinkRow> rows) {
        for (SinkRow row : rows) {
            if (!takes(row.values())) {
                return false;
            }
        }
        return true;
    }

    private boolean takes(@Nullable Object[] values) {
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value != null && !types[i].takes(value)) {
                return false;
            }
        }
        return true;
    }

    /** @param into the quoted table with its list of columns */
    void send(Connection connection, String into, List<SinkRow> rows) throws SQLException {
        try (CopyStream out = new CopyStream(connection, "COPY " + into + " FROM STDIN (FORMAT binary)")) {
            out.write(HEADER, 0, HEADER.length);
            for (SinkRow row : rows) {
                row(row.values(), out);
            }
            out.reserve(Short.BYTES).putShort(TRAILER);
            out.finish();
        }
    }

    private void row(@Nullable Object[] values, CopyStream out) throws SQLException {
        out.reserve(Short.BYTES).putShort((short) types.length);
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value == null) {
                out.reserve(Integer.BYTES).putInt(NULL);
            } else {
                types[i].write(value, out);
            }
        }
    }
}
