package dev.millrace.broker.replication;

import dev.millrace.broker.partition.FetchPosition;
import dev.millrace.broker.partition.Partition;
import org.jspecify.annotations.Nullable;

/** A partition as its fetcher sees it. The replication loop only. */
final class FollowedPartition {
    private static final long BACKOFF_MS_MIN = 20;

    final Partition partition;

    /** The position that the leader's fetch session has; null if the partition is not in the session. */
    @Nullable
    FetchPosition sent;

    long leaderHighWatermark = -1;
    long sentHighWatermark = -1;
    long pausedUntilMs;
    private long backoffMs = BACKOFF_MS_MIN;

    FollowedPartition(Partition partition) {
        this.partition = partition;
    }

    void onSuccess() {
        backoffMs = BACKOFF_MS_MIN;
    }

    /** Pauses briefly at first: most errors mean that one of the two brokers is a moment behind in the metadata. */
    void onError(long nowMs, long backoffMsMax) {
        pausedUntilMs = nowMs + Math.min(backoffMs, backoffMsMax);
        backoffMs = Math.min(2 * backoffMs, backoffMsMax);
    }
}
