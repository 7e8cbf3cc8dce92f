package dev.millrace.connect.health;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;

/**
 * The reason why the records of a part don't get through.
 *
 * @param cause the latest one, in one line
 * @param since milliseconds since 1970. It stays when the state or the cause changes.
 * @param problem the cause as a value
 */
public record Trouble(State state, String cause, long since, Problem problem) {

    public static final Comparator<Trouble> WORST_FIRST =
            Comparator.comparing(Trouble::state).thenComparingLong(Trouble::since);

    public Trouble {
        problem =
                problem == null ? Problem.of(Code.OTHER, cause) : problem; // Workers of earlier releases publish none.
    }

    public Trouble(State state, Problem problem, long since) {
        this(state, problem.toString(), since, problem);
    }

    public Trouble(State state, String cause, long since) {
        this(state, Problem.of(state == State.STALLED ? Code.STALLED : Code.OTHER, cause), since);
    }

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

    public Trouble withCause(Problem other) {
        return new Trouble(state, other, since);
    }
}
