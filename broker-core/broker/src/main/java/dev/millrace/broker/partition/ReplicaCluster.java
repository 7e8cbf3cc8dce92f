package dev.millrace.broker.partition;

import org.apache.kafka.common.TopicIdPartition;

/** Port from a broker's partitions to the rest of its cluster. Any thread. */
public interface ReplicaCluster {

    /** replica.lag.time.max.ms */
    long lagMsMax();

    /**
     * Returns whether the controller would admit a broker to an ISR: it is neither fenced nor shutting down.
     *
     * @param brokerEpoch from its fetch request; -1 if unknown
     */
    boolean isEligible(int broker, long brokerEpoch);

    /** Returns whether this broker's session with the controller has expired, so that its metadata may be out of date. */
    boolean isIsolated();

    /** Returns whether the latest fetch from the broker has failed. */
    boolean isUnreachable(int leader);

    /** Sends a proposal to the controller until it is decided. An accepted one comes back through the metadata. */
    void propose(IsrProposal proposal);

    /** The partition has started or stopped following a leader: see {@link PartitionFollower#position}. */
    void onFollowingChanged(Partition partition);

    /** Returns the high watermark from before the broker's start, or 0. */
    long storedHighWatermark(TopicIdPartition partition);
}
