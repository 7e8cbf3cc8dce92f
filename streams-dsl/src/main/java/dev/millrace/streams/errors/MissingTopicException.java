package dev.millrace.streams.errors;

/** An input topic does not exist, and has not appeared within {@code input.topics.wait.ms}. */
public final class MissingTopicException extends TopologyException {

    public MissingTopicException(String message) {
        super(message);
    }
}
