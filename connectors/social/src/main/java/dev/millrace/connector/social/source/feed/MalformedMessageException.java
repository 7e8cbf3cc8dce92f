package dev.millrace.connector.social.source.feed;

/** A message that differs from the network's documented format. The reason never quotes the message. */
public final class MalformedMessageException extends Exception {

    private final String reason;

    public MalformedMessageException(String reason) {
        super(reason);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
