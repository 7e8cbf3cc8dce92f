package dev.millrace.cli.client;

import org.jspecify.annotations.Nullable;

/** A request that the worker refused or did not answer. The message is for the user. */
public final class RestException extends RuntimeException {
    /** The status of a request without an answer. Such a request may have taken effect. */
    public static final int NO_ANSWER = 0;

    private static final long serialVersionUID = 1L;

    private final int status;

    public RestException(int status, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    /** Returns the HTTP status, or {@link #NO_ANSWER}. */
    public int status() {
        return status;
    }
}
