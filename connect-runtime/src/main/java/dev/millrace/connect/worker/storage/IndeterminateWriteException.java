package dev.millrace.connect.worker.storage;

import org.apache.kafka.connect.errors.ConnectException;

/** A transaction has failed after its commit was requested. All of it may take effect, or none. */
public final class IndeterminateWriteException extends ConnectException {
    private static final long serialVersionUID = 1L;

    IndeterminateWriteException(RuntimeException cause) {
        super(cause.getMessage(), cause);
    }
}
