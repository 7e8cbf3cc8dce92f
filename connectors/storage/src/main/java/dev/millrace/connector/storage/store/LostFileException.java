package dev.millrace.connector.storage.store;

import org.apache.kafka.connect.errors.ConnectException;

/** A file that a manifest counts as finished can't be published. */
public final class LostFileException extends ConnectException {

    public LostFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
