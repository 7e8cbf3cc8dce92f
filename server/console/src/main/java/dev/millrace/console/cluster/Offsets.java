package dev.millrace.console.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** A request for an offset in each of some partitions. Leaves out those without a leader, for which the client would retry. */
public record Offsets(Set<TopicPartition> partitions, ListOffsetsResult result) {
    public static Offsets request(ClusterClient client, Collection<TopicDescription> topics, OffsetSpec place) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (TopicDescription topic : topics) {
            topic.partitions().stream()
                    .filter(Offsets::hasLeader)
                    .forEach(partition -> wanted.put(new TopicPartition(topic.name(), partition.partition()), place));
        }
        var options = new ListOffsetsOptions().timeoutMs((int) client.patience().toMillis());
        return new Offsets(wanted.keySet(), client.admin().listOffsets(wanted, options));
    }

    public static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    /** Returns the offsets that arrive in time. */
    public Map<TopicPartition, Long> await(Deadline deadline) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            deadline.await(result.partitionResult(partition))
                    .ifPresent(found -> offsets.put(partition, found.offset()));
        }
        return offsets;
    }
}
