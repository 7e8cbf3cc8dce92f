package dev.millrace.server;

/**
 * An error that the user can fix. The message is one line with the cause and the remedy. The command line prints it without
 * a stack trace and exits with status 1.
 */
public final class UserError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UserError(String message) {
        super(message);
    }

    public UserError(String message, Throwable cause) {
        super(message, cause);
    }
}
