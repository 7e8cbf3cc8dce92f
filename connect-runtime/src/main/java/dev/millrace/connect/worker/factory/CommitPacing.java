package dev.millrace.connect.worker.factory;

import java.time.InstantSource;

/**
 * Spaces the commits of a mirror. Apache Kafka answers a commit before it has written the markers, and holds a transaction that begins meanwhile for
 * its whole back-off. The pause is a quarter of the usual time of a commit, which rounds to nothing where commits are quick.
 */
final class CommitPacing {
    private static final long BROKER_BACKOFF_MS = 20;

    private final InstantSource clock;
    private double usualMs;

    CommitPacing(InstantSource clock) {
        this.clock = clock;
    }

    long pauseMsAfter(Runnable commit) {
        long startMs = clock.millis();
        commit.run();
        usualMs += (Math.min(BROKER_BACKOFF_MS, Math.abs(clock.millis() - startMs)) - usualMs) / 10;
        return (long) usualMs / 4;
    }
}
