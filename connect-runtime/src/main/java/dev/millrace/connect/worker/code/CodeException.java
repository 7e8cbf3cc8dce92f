package dev.millrace.connect.worker.code;

import org.apache.kafka.connect.errors.ConnectException;

/** Code is refused or is not there. The message is one line with the remedy. A retry does not help. */
public final class CodeException extends ConnectException {

    private static final long serialVersionUID = 1L;

    /** The kinds of refusal. */
    public enum Reason {
        INVALID,
        FORBIDDEN,
        MISSING,
        TOO_LARGE
    }

    private final Reason reason;

    CodeException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
