package dev.millrace.schemas.client;

import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** One record can't be read or written. Other records may be fine. */
public final class BadRecordException extends SerializationException {
    private final String problem;

    public BadRecordException(String topic, String problem) {
        this(topic, problem, null);
    }

    public BadRecordException(String topic, String problem, @Nullable Throwable cause) {
        super("Topic " + topic + ": " + problem, cause);
        this.problem = problem;
    }

    /** Returns the message without the topic. */
    public String problem() {
        return problem;
    }
}
