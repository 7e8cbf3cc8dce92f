package dev.millrace.connector.iceberg.table;

import java.io.IOException;

/** The uncommitted changes of a table can't be committed as they are, so their records have to be read again. */
public final class OutdatedException extends IOException {

    public OutdatedException(String table) {
        super("table " + table + " has changed meanwhile");
    }
}
