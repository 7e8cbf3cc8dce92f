package dev.millrace.connector.social.source.http;

import org.apache.kafka.connect.errors.ConnectException;

/** A response that another attempt would not change. */
public final class RefusedException extends ConnectException {

    private final int status;

    RefusedException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
