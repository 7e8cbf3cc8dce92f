package dev.millrace.rows.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads the headers in which connectors tell each other about a table. */
public final class HeaderText {

    private HeaderText() {}

    /** Returns the text of a header, whatever its converter has made of it; null without one. */
    public static @Nullable String of(ConnectRecord<?> record, String name) {
        Header header = record.headers().lastWithName(name);
        if (header == null || header.value() == null) {
            return null;
        }
        return header.value() instanceof byte[] bytes
                ? new String(bytes, UTF_8)
                : header.value().toString();
    }
}
