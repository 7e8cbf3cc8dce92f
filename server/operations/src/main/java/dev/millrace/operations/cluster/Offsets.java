package dev.millrace.operations.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** A request for an offset in each of some partitions. Leaves out those without a leader, for which the client would retry. */
public record Offsets(Map<TopicPartition, Future<ListOffsetsResultInfo>> answers) {
    /**
     * The Admin client copies a call's partitions into immutable sets and maps, which takes quadratic time for the neighboring
     * hash codes of numbered topics. A topic is never split, because each call fetches the metadata of whole topics.
     */
    private static final int PARTITIONS_PER_CALL = 2_000;

    public static Offsets request(ClusterClient client, Collection<TopicDescription> topics, OffsetSpec place) {
        var options = new ListOffsetsOptions().timeoutMs((int) client.patience().toMillis());
        Map<TopicPartition, Future<ListOffsetsResultInfo>> answers = new HashMap<>();
        for (List<TopicDescription> chunk :
                Chunks.of(topics, topic -> topic.partitions().size(), PARTITIONS_PER_CALL)) {
            Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
            for (TopicDescription topic : chunk) {
                topic.partitions().stream()
                        .filter(Offsets::hasLeader)
                        .forEach(partition ->
                                wanted.put(new TopicPartition(topic.name(), partition.partition()), place));
            }
            ListOffsetsResult result = client.admin().listOffsets(wanted, options);
            wanted.keySet().forEach(partition -> answers.put(partition, result.partitionResult(partition)));
        }
        return new Offsets(answers);
    }

    public static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    /** Returns the offsets that arrive in time. */
    public Map<TopicPartition, Long> await(Deadline deadline) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        answers.forEach((partition, answer) ->
                deadline.await(answer).ifPresent(found -> offsets.put(partition, found.offset())));
        return offsets;
    }
}
