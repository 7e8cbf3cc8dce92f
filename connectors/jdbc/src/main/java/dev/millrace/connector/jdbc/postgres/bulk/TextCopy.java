package dev.millrace.connector.jdbc.postgres.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sql.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends rows in the text format of COPY, which has all types. */
final class TextCopy {

    private TextCopy() {}

    /** @param into the quoted table with its list of columns */
    static void send(Connection connection, String into, List<SinkRow> rows) throws SQLException {
        try (CopyStream out = new CopyStream(connection, "COPY " + into + " FROM STDIN")) {
            for (SinkRow row : rows) {
                row(row.values(), out);
            }
            out.finish();
        }
    }

    private static void row(@Nullable Object[] values, CopyStream out) throws SQLException {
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
            char letter =
                    switch (text[i]) {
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
