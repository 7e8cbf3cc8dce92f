package dev.millrace.connector.social.source.feed;

/** A failed or lost connection that is worth another attempt. */
public final class DisconnectException extends Exception {

    /** Selects the back-off. */
    public enum Kind {
        NETWORK,
        SERVER,
        RATE_LIMIT
    }

    private final Kind kind;
    private final long retryAfterMs;

    /** @param retryAfterMs the delay that the server demands; 0 for none */
    public DisconnectException(Kind kind, String message, long retryAfterMs) {
        super(message);
        this.kind = kind;
        this.retryAfterMs = retryAfterMs;
    }

    public static DisconnectException network(String message) {
        return new DisconnectException(Kind.NETWORK, message, 0);
    }

    public static DisconnectException server(String message) {
        return new DisconnectException(Kind.SERVER, message, 0);
    }

    public Kind kind() {
        return kind;
    }

    public long retryAfterMs() {
        return retryAfterMs;
    }
}
