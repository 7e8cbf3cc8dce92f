package dev.millrace.connector.storage.sink.row;

import dev.millrace.rows.ValueException;

/** A record that can't be written. The task sets it aside or fails. */
public final class RecordException extends Exception {

    private final String reason;

    public RecordException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    public RecordException(String column, ValueException cause) {
        this(cause.in(column).getMessage());
    }

    public String reason() {
        return reason;
    }
}
