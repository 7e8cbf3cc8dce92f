package dev.millrace.broker.metadata.image;

import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The difference between two images. Lets subscribers do work in proportion to the change, not to the size of the
 * cluster.
 *
 * @param changedTopics topics that were created, changed or deleted: they are in {@code after}, in {@code before}, or
 *     in both
 * @param changedAcls ACLs that were created, deleted or both; those that exist are in {@code after}
 * @param brokerConfigsChanged whether configs other than those of topics changed
 */
public record ImageChange(
        ClusterImage before,
        ClusterImage after,
        Set<Uuid> changedTopics,
        Set<AclBinding> changedAcls,
        boolean brokerConfigsChanged) {

    /** Counts the partitions that have got a leader which may lack committed records (KIP-704). */
    public int uncleanElections() {
        int count = 0;
        for (Uuid id : changedTopics) {
            TopicImage was = before.topic(id);
            TopicImage topic = after.topic(id);
            if (was == null || topic == null) {
                continue;
            }
            for (PartitionImage partition : topic.partitions()) {
                PartitionImage former = was.partition(partition.partition());
                if (former != null
                        && partition.recovery().recovering()
                        && partition.leader() != PartitionImage.NO_LEADER
                        && !former.isr().contains(partition.leader())) {
                    count++;
                }
            }
        }
        return count;
    }
}
