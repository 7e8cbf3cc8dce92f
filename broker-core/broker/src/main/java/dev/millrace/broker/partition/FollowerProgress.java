package dev.millrace.broker.partition;

/** The leader's knowledge of one follower in one leader epoch. The partition's loop writes; any thread reads the offsets. */
final class FollowerProgress {
    static final long UNKNOWN = -1;

    volatile long endOffset = UNKNOWN;
    volatile long logStartOffset = UNKNOWN;
    long brokerEpoch = UNKNOWN;

    /** The follower has all records that the leader had at this time. */
    long caughtUpAtMs;

    long fetchedAtMs;
    private long leaderEndAtFetch = Long.MAX_VALUE;

    FollowerProgress(long caughtUpAtMs) {
        this.caughtUpAtMs = caughtUpAtMs;
        this.fetchedAtMs = caughtUpAtMs;
    }

    void onFetch(FollowerFetch fetch, long leaderEnd, long nowMs) {
        if (fetch.offset() >= leaderEnd) {
            caughtUpAtMs = nowMs;
        } else if (fetch.offset() >= leaderEndAtFetch) {
            // Under steady load a follower never reaches the present end, only that of its previous fetch.
            caughtUpAtMs = Math.max(caughtUpAtMs, fetchedAtMs);
        }
        endOffset = fetch.offset();
        logStartOffset = fetch.logStartOffset();
        brokerEpoch = fetch.brokerEpoch();
        leaderEndAtFetch = leaderEnd;
        fetchedAtMs = nowMs;
    }
}
