package dev.millrace.broker.partition;

import java.nio.ByteBuffer;

/** A leader's answer to a follower's fetch of one partition. */
public sealed interface LeaderResponse {

    /** @param batches may be empty, or end in the middle of a batch */
    record Batches(ByteBuffer batches, long highWatermark, long logStartOffset) implements LeaderResponse {}

    /** The logs differ. The leader names its last epoch up to the follower's, and the end of that epoch (KIP-595). */
    record Diverging(int leaderEpoch, long endOffset) implements LeaderResponse {}

    /** The leader's log does not have the follower's offset. */
    record OutOfRange(long logStartOffset) implements LeaderResponse {}
}
