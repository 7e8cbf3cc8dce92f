package dev.millrace.streams.errors;

import org.jspecify.annotations.Nullable;

/**
 * A record can't be read, processed or written, and the policy is to fail. A retry would fail in the same way. The message
 * names topic, partition and offset.
 */
public final class RecordFailedException extends StreamsException {

    private final @Nullable String handler;
    private final String explanation;

    public RecordFailedException(String message) {
        super(message);
        this.handler = null;
        this.explanation = message;
    }

    public RecordFailedException(String message, Throwable cause) {
        this(message, null, cause);
    }

    /** Creates a failure whose message ends with the setting that drops such records, if there is one. */
    public RecordFailedException(String explanation, @Nullable String handler, Throwable cause) {
        super(handler == null ? explanation : explanation + handler + "=log-and-continue.", cause);
        this.handler = handler;
        this.explanation = explanation;
    }

    /** Returns the setting that would drop such records, such as {@code processing.exception.handler}; null if that is no remedy. */
    public @Nullable String handler() {
        return handler;
    }

    /** Returns the message up to that setting, for a host whose users set it in another way. */
    public String explanation() {
        return explanation;
    }
}
