package dev.millrace.streams.errors;

/**
 * A record can't be read, processed or written, and the policy is to fail. A retry would fail in the same way. The message
 * names topic, partition and offset.
 */
public final class RecordFailedException extends StreamsException {

    public RecordFailedException(String message) {
        super(message);
    }

    public RecordFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
