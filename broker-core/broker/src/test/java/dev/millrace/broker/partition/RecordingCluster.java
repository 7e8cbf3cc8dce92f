package dev.millrace.broker.partition;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/** A cluster that records ISR proposals and decides none. */
final class RecordingCluster implements ReplicaCluster {
    static final long LAG_MS_MAX = 10_000;

    final List<IsrProposal> proposals = new ArrayList<>();
    boolean isolated;

    @Override
    public long lagMsMax() {
        return LAG_MS_MAX;
    }

    @Override
    public boolean isEligible(int broker, long brokerEpoch) {
        return true;
    }

    @Override
    public boolean isIsolated() {
        return isolated;
    }

    @Override
    public boolean isUnreachable(int leader) {
        return isolated;
    }

    @Override
    public void propose(IsrProposal proposal) {
        proposals.add(proposal);
    }

    @Override
    public void onFollowingChanged(Partition partition) {}

    @Override
    public long storedHighWatermark(TopicIdPartition partition) {
        return 0;
    }
}
