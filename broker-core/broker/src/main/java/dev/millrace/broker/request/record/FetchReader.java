package dev.millrace.broker.request.record;

import dev.millrace.broker.partition.FetchedRecords;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PendingFetch;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;

/** The part of a fetch that differs between consumers and followers. One instance per request. */
sealed interface FetchReader permits ConsumerReader, FollowerReader {
    int NO_REPLICA = -1;

    /** @throws ApiException with the partition's error */
    FetchedRecords read(Partition partition, FetchPartition wanted, int maxBytes, boolean atLeastOneBatch);

    /** Adds the offsets whose movement ends the wait for a partition. */
    void watch(Partition partition, FetchPartition wanted, FetchedRecords found, List<PendingFetch.Watch> watches);

    /** Returns the broker that the reader should use instead of this one, or {@link #NO_REPLICA}. */
    default int preferredReplica(Partition partition, FetchPartition wanted) {
        return NO_REPLICA;
    }

    /** Returns whether the reader needs an answer at once, also without records. */
    default boolean isUrgent(Partition partition, FetchPartition wanted, FetchedRecords found) {
        return false;
    }

    /** All partitions have been read once more. */
    default void onAttempt(boolean answered) {}
}
