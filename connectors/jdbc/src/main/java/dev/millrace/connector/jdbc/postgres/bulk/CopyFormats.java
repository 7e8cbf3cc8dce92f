package dev.millrace.connector.jdbc.postgres.bulk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends rows by COPY. Its binary format saves the server a third of its work, and its text has all types. */
final class CopyFormats {

    /** The signature, no flags and no extension. */
    static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(ISO_8859_1);

    private static final int NULL = -1;
    static final short TRAILER = -1;

    private CopyFormats() {}

    /**
     * @param into the quoted table with its list of columns
     * @param types of those columns that have a binary form
     */
    static void send(Connection connection, String into, BinaryType[] types, List<SinkRow> rows) throws SQLException {
        boolean isBinary = rows.stream().allMatch(row -> takes(types, row.values()));
        String sql = "COPY " + into + " FROM STDIN" + (isBinary ? " (FORMAT binary)" : "");
        try (CopyStream out = new CopyStream(connection, sql)) {
            if (isBinary) {
                out.write(HEADER, 0, HEADER.length);
                for (SinkRow row : rows) {
                    binaryRow(types, row.values(), out);
                }
                out.reserve(Short.BYTES).putShort(TRAILER);
            } else {
                for (SinkRow row : rows) {
                    textRow(row.values(), out);
                }
            }
            out.finish();
        }
    }

    private static boolean takes(BinaryType[] types, @Nullable Object[] values) {
        for (int i = 0; i < types.length; i++) {
            Object value = values[i];
            if (value != null && !types[i].takes(value)) {
                return false;
            }
        }
        return types.length == values.length;
    }

    private static void binaryRow(BinaryType[] types, @Nullable Object[] values, CopyStream out) throws SQLException {
        out.reserve(Short.BYTES).putShort((short) types.length);
        for (int i = 0; i < types.length; i++) {
            binaryValue(types[i], values[i], out);
        }
    }

    static void binaryValue(BinaryType type, @Nullable Object value, CopyStream out) throws SQLException {
        if (value == null) {
            out.reserve(Integer.BYTES).putInt(NULL);
        } else {
            type.write(value, out);
        }
    }

    private static void textRow(@Nullable Object[] values, CopyStream out) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            if (value == null) {
                escape('N', out);
            } else {
                text(SqlText.canonical(value).getBytes(UTF_8), out);
            }
            out.reserve(1).put((byte) (i == values.length - 1 ? '\n' : '\t'));
        }
    }

    private static void text(byte[] text, CopyStream out) throws SQLException {
        int start = 0;
        for (int i = 0; i < text.length; i++) {
            char letter = switch (text[i]) {
                case '\\' -> '\\';
                case '\n' -> 'n';
                case '\r' -> 'r';
                case '\t' -> 't';
                default -> 0;
            };
            if (letter != 0) {
                out.write(text, start, i);
                escape(letter, out);
                start = i + 1;
            }
        }
        out.write(text, start, text.length);
    }

    private static void escape(char letter, CopyStream out) throws SQLException {
        out.reserve(2).put((byte) '\\').put((byte) letter);
    }
}
