package dev.millrace.connector.jdbc.source.log;

/** The server's settings or the user's rights allow no log. The message has the reason, and the statements that remove it. */
public final class NoLogException extends Exception {

    private static final long serialVersionUID = 1;

    public NoLogException(String message) {
        super(message);
    }
}
