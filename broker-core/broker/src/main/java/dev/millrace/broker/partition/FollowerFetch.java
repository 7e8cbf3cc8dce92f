package dev.millrace.broker.partition;

/**
 * A follower's fetch of one partition, after the leader has found that their logs don't diverge.
 *
 * @param offset the follower has all records below it
 */
public record FollowerFetch(int replica, long brokerEpoch, int leaderEpoch, long offset, long logStartOffset) {}
