package dev.millrace.connector.jdbc.source.mirror;

import java.util.Collections;
import java.util.Set;

/**
 * Decides how long all tables of a mirror wait for those that lack a reading. They wait for any single reading, however long it takes. But if
 * further tables keep changing meanwhile, no moment may come at which all are read. Log's thread only.
 *
 * @param <T> a version of a table
 */
final class ReadingHold<T> {

    static final int ROUNDS_MAX = 3;
    static final long PATIENCE_MS = 20_000;

    /** The tables that lacked a reading at the beginning of the present round. */
    private Set<T> awaited = Set.of();

    private int rounds;
    private long sinceMs;
    private boolean isGivenUp;

    /** Returns whether the others have stopped waiting, until the changes pause. */
    boolean isGivenUp() {
        return isGivenUp;
    }

    /** Takes the tables that lack a reading, and returns whether the others wait for them. */
    boolean holds(Set<T> outdated, long nowMs) {
        if (outdated.isEmpty() || awaited.isEmpty()) {
            rounds = 0;
            sinceMs = nowMs;
            isGivenUp = false;
        }
        if (Collections.disjoint(awaited, outdated)) {
            awaited = outdated;
            isGivenUp |= ++rounds > ROUNDS_MAX && nowMs - sinceMs >= PATIENCE_MS;
        }
        return !outdated.isEmpty() && !isGivenUp;
    }
}
