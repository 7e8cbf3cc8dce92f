package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.rows.Printable;

/**
 * A record that can't become a row. The message is the reason only. Has no stack trace, since a wrong topic has many such
 * records.
 */
public final class RowException extends Exception {

    public RowException(String reason) {
        super(Printable.line(reason), null, false, false);
    }

    /** Returns the reason, which is never null, unlike {@link #getMessage()} by its declaration. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
