package dev.millrace.connect.health;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;

/**
 * The reason why the records of a part don't get through.
 *
 * @param cause the latest one, in one line
 * @param since milliseconds since 1970. It stays when the state or the cause changes.
 */
public record Trouble(State state, String cause, long since) {

    public static final Comparator<Trouble> WORST_FIRST =
            Comparator.comparing(Trouble::state).thenComparingLong(Trouble::since);

    /** From the worst to the best. */
    public enum State {
        /** Has ended with an error. A restart may follow. */
        FAILED,
        /** Tries again after an error, or has restarted after one. */
        RETRYING,
        /** Waits for an answer. */
        STALLED
    }

    /** Returns a text such as {@code retrying since 2026-01-05T02:10:00Z}. */
    public String stateAndTime() {
        return (state == State.FAILED ? "failing" : state.name().toLowerCase(Locale.ROOT)) + " since "
                + Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS);
    }

    public String line() {
        return stateAndTime() + ": " + cause;
    }

    public Trouble withCause(String other) {
        return new Trouble(state, other, since);
    }
}
