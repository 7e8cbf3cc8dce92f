package dev.millrace.connector.iceberg.file;

import java.io.IOException;

/** Earlier rows may not fit the new type of a column. */
public final class UnfitRowsException extends IOException {

    public UnfitRowsException(String reason) {
        super(reason);
    }
}
