package dev.millrace.connect.worker.code;

import org.apache.kafka.connect.errors.ConnectException;

/** Code is refused or is not there. The message is one line with the remedy. */
public final class CodeException extends ConnectException {

    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param status the HTTP status */
    CodeException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
