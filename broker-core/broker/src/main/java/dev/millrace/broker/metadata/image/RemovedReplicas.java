package dev.millrace.broker.metadata.image;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * The replicas that records of the metadata log have taken from a broker. Only such a record permits a deletion: an image also lacks a
 * replica if the metadata was lost, or restored from a backup. Metadata loop only.
 */
public final class RemovedReplicas {
    /** A deleted topic's id never returns, so the deletion is later than any assignment. */
    private static final long FOR_GOOD = Long.MAX_VALUE;

    private final int nodeId;
    private final Map<TopicIdPartition, Long> versions = new HashMap<>();

    public RemovedReplicas(int nodeId) {
        this.nodeId = nodeId;
    }

    /** @param change the result of records of the log, never of a snapshot */
    public void add(ImageChange change) {
        for (Uuid id : change.changedTopics()) {
            TopicImage before = change.before().topic(id);
            if (before == null) {
                continue;
            }
            TopicImage after = change.after().topic(id);
            for (PartitionImage was : before.partitions()) {
                PartitionImage now = after == null ? null : after.partition(was.partition());
                if (isReplica(was) && (now == null || !isReplica(now))) {
                    // The earliest possible version: the change may include later records.
                    versions.put(
                            new TopicIdPartition(id, was.partition(), before.name()),
                            after == null ? FOR_GOOD : change.before().version() + 1);
                }
            }
        }
    }

    private boolean isReplica(PartitionImage partition) {
        return partition.replicas().contains(nodeId);
    }

    /** Returns whether the replica's topic was deleted. */
    public boolean wasDeleted(TopicIdPartition replica) {
        return wasRemovedAfter(replica, FOR_GOOD - 1);
    }

    /** Returns whether the replica was deleted, or moved away in an image with a higher version. */
    public boolean wasRemovedAfter(TopicIdPartition replica, long version) {
        return versions.getOrDefault(replica, version) > version;
    }

    public void clear() {
        versions.clear();
    }
}
