package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.rows.Printable;

/**
 * A record that can't become a row. The message is the reason only. Has no stack trace, since a wrong topic has many such
 * records.
 */
public final class RowException extends Exception {

    private final boolean isOfValue;

    public RowException(String reason) {
        this(reason, false);
    }

    RowException(String reason, boolean isOfValue) {
        super(Printable.line(reason), null, false, false);
        this.isOfValue = isOfValue;
    }

    /** Returns whether a column can't hold one of the record's values. */
    public boolean isOfValue() {
        return isOfValue;
    }

    /** Returns the reason, which is never null, unlike {@link #getMessage()} by its declaration. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
