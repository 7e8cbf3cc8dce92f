package dev.millrace.connect.worker.code;

import org.apache.kafka.connect.errors.ConnectException;

/** Code is refused or is not there. The message is one line with the remedy. */
public final class CodeException extends ConnectException {

    private static final long serialVersionUID = 1L;

    /** The kinds of refusal. */
    public enum Reason {
        INVALID(400),
        FORBIDDEN(403),
        MISSING(404),
        TOO_LARGE(413);

        private final int status;

        Reason(int status) {
            this.status = status;
        }

        /** Returns the HTTP status. */
        public int status() {
            return status;
        }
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
