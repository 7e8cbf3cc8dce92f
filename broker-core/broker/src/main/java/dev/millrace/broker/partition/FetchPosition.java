package dev.millrace.broker.partition;

/**
 * The point from which a follower fetches next. The leader takes it as proof that the follower has all earlier records.
 *
 * @param lastEpoch the leader epoch of the record before the offset, or {@link Partition#NO_EPOCH}
 */
public record FetchPosition(int leader, int leaderEpoch, long offset, int lastEpoch, long logStartOffset) {}
