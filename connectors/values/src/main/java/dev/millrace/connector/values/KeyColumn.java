package dev.millrace.connector.values;

import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Names the column of a key that is a single value. The name travels in a header, since other bytes in the key would
 * send a row's later records to another partition.
 */
public final class KeyColumn {

    public static final String HEADER = "__key.column";

    private KeyColumn() {}

    /** Returns the name that the record's source has given; null without one. */
    public static @Nullable String of(ConnectRecord<?> record) {
        Header header = record.headers().lastWithName(HEADER);
        // Connect's default header converter reads a name such as 2026 as a number.
        return header == null || header.value() == null ? null : header.value().toString();
    }
}
