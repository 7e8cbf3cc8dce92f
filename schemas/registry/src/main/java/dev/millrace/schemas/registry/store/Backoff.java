package dev.millrace.schemas.registry.store;

/**
 * Decides how long a request pauses after a failure. The pause of a fenced writer is the turn of the node that has fenced it, so
 * it is long enough for several writes, and grows while the nodes are too slow for that.
 */
final class Backoff {

    private static final long FIRST_MS = 100;
    private static final int DOUBLINGS_MAX = 3;

    private Backoff() {}

    /**
     * Returns the pause.
     *
     * @param failures the request's failures so far, 1 or more
     * @param random from 0 to 1; keeps nodes from returning at the same time
     */
    static long pauseMs(int failures, double random) {
        return Math.round((FIRST_MS << Math.min(failures - 1, DOUBLINGS_MAX)) * (0.5 + random));
    }
}
