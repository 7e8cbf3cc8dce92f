package dev.millrace.connector.jdbc.source.query;

/** A relation has other columns than its description. No row has been read with them. */
public final class AlteredException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AlteredException(Relation relation) {
        super(relation + " has been altered");
    }
}
