package dev.millrace.connector.social.source.feed;

import java.util.function.DoubleSupplier;

/** Decides the delays between connection attempts. X prescribes this schedule; the other networks prescribe none. Not thread-safe. */
public final class Backoff {

    private static final long NETWORK_STEP_MS = 250;
    private static final long NETWORK_MS_MAX = 16_000;
    private static final long SERVER_MS_MIN = 5_000;
    private static final long SERVER_MS_MAX = 320_000;
    private static final long RATE_LIMIT_MS_MIN = 60_000;
    private static final long RATE_LIMIT_MS_MAX = 960_000;
    private static final double JITTER = 0.2;

    private final DoubleSupplier random;
    private long networkMs = NETWORK_STEP_MS;
    private long serverMs = SERVER_MS_MIN;
    private long rateLimitMs = RATE_LIMIT_MS_MIN;

    /** @param random numbers from 0 to 1 */
    public Backoff(DoubleSupplier random) {
        this.random = random;
    }

    /** Restarts the schedule after a working connection, which is replaced without delay. */
    public void reset() {
        networkMs = 0;
        serverMs = SERVER_MS_MIN;
        rateLimitMs = RATE_LIMIT_MS_MIN;
    }

    /** Returns the delay after this failure: never less than the server demands. */
    public long nextDelayMs(DisconnectException failure) {
        long scheduledMs = advance(failure.kind());
        return Math.max(scheduledMs, failure.retryAfterMs()) + (long) (scheduledMs * JITTER * random.getAsDouble());
    }

    private long advance(DisconnectException.Kind kind) {
        long delayMs = switch (kind) {
            case NETWORK -> networkMs;
            case SERVER -> serverMs;
            case RATE_LIMIT -> rateLimitMs;
        };
        switch (kind) {
            case NETWORK -> networkMs = Math.min(delayMs + NETWORK_STEP_MS, NETWORK_MS_MAX);
            case SERVER -> serverMs = Math.min(delayMs * 2, SERVER_MS_MAX);
            case RATE_LIMIT -> rateLimitMs = Math.min(delayMs * 2, RATE_LIMIT_MS_MAX);
        }
        return delayMs;
    }
}
