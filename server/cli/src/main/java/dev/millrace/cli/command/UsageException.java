package dev.millrace.cli.command;

/** An error in the command line, with a message for the user. */
public final class UsageException extends Exception {

    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }
}
