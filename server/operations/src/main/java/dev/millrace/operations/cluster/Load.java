package dev.millrace.operations.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A reading in the background, for which requests may wait. Any thread. */
final class Load {
    /** A healthy, small cluster answers within this time. */
    private static final Duration PROMPT = Duration.ofMillis(150);

    /** An older result is not worth showing before the request's deadline. */
    private static final long RECENT_MS_MAX = 10_000;

    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private final Deadline prompt = Deadline.after(PROMPT);

    void finish() {
        done.complete(true);
    }

    /**
     * Waits for the end. A request with a recent result skips a slow load, which would otherwise hold a thread for each tab.
     *
     * @param resultAgeMs the age of the result that the request has; {@link Long#MAX_VALUE} without one
     */
    void await(Deadline deadline, long resultAgeMs) {
        (resultAgeMs <= RECENT_MS_MAX && prompt.endNs() - deadline.endNs() < 0 ? prompt : deadline).await(done);
    }
}
