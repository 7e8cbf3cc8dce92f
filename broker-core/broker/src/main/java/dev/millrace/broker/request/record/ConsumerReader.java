package dev.millrace.broker.request.record;

import dev.millrace.broker.config.ReplicationSettings;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.partition.FetchedRecords;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PendingFetch;
import dev.millrace.broker.partition.ReadLimit;
import dev.millrace.broker.request.BrokerContext;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.requests.FetchRequest;

/** Reads committed records for a consumer, and directs it to a replica in its own rack (KIP-392). */
final class ConsumerReader implements FetchReader {
    private static final int FROM_FOLLOWER_VERSION_MIN = 11;

    private final BrokerContext context;
    private final FetchRequest request;
    private final IsolationLevel isolation;

    ConsumerReader(BrokerContext context, FetchRequest request, IsolationLevel isolation) {
        this.context = context;
        this.request = request;
        this.isolation = isolation;
    }

    @Override
    public FetchedRecords read(Partition partition, FetchPartition wanted, int maxBytes, boolean atLeastOneBatch) {
        if (partition.follower().position() != null && request.version() >= FROM_FOLLOWER_VERSION_MIN) {
            return partition
                    .reads()
                    .readOnFollower(
                            wanted.fetchOffset(), maxBytes, atLeastOneBatch, isolation, wanted.currentLeaderEpoch());
        }
        return partition
                .reads()
                .read(
                        wanted.fetchOffset(),
                        maxBytes,
                        atLeastOneBatch,
                        isolation,
                        wanted.currentLeaderEpoch(),
                        wanted.lastFetchedEpoch());
    }

    @Override
    public void watch(
            Partition partition, FetchPartition wanted, FetchedRecords found, List<PendingFetch.Watch> watches) {
        watches.add(new PendingFetch.Watch(partition, ReadLimit.of(isolation), found.readableEnd()));
    }

    @Override
    public int preferredReplica(Partition partition, FetchPartition wanted) {
        if (request.rackId().isEmpty()
                || !context.brokerConfigs().containsKey(ReplicationSettings.SELECTOR)
                || partition.image().leader() != context.nodeId()
                || isInRack(context.nodeId())) {
            return NO_REPLICA;
        }
        for (int replica : partition.image().isr()) {
            if (isInRack(replica) && partition.reads().followerHas(replica, wanted.fetchOffset())) {
                return replica;
            }
        }
        return NO_REPLICA;
    }

    private boolean isInRack(int replica) {
        BrokerImage broker = context.image().liveBroker(replica);
        return broker != null && request.rackId().equals(broker.rack());
    }
}
