package dev.millrace.connector.jdbc.source.query;

/** A relation has other columns than its description, or its rows repeat their key. No such row has been sent. */
public final class AlteredException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public AlteredException(Relation relation) {
        super(relation + " has been altered");
    }
}
