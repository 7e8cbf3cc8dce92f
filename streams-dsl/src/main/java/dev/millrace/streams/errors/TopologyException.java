package dev.millrace.streams.errors;

/** The topology can't run, whatever its input: a name is used twice, a serde is missing, or topics or settings don't match. */
public class TopologyException extends StreamsException {

    public TopologyException(String message) {
        super(message);
    }

    public TopologyException(String message, Throwable cause) {
        super(message, cause);
    }
}
