package dev.millrace.connector.jdbc.source.scan;

import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/** A row with its place in the scan. */
public record ScannedRow(Key key, Struct value) {

    private static final Struct UNREAD = new Struct(SchemaBuilder.struct().build());

    /** Returns a row of which only the key is known. */
    public static ScannedRow unread(Key key) {
        return new ScannedRow(key, UNREAD);
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isUnread() {
        return value == UNREAD;
    }
}
