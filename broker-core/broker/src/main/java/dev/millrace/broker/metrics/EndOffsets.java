package dev.millrace.broker.metrics;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.peer.EndOffsetQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the high watermarks of partitions, at this broker or at their leaders.
 *
 * @param brokers null on a standalone node
 */
public record EndOffsets(
        int nodeId, Partitions partitions, @Nullable BrokerChannel brokers) {

    private static final long WAIT_MS_MAX = 2_000;

    /** Leaves out the partitions whose leader does not answer in time. */
    Map<TopicPartition, Long> of(Set<TopicPartition> wanted, ClusterImage image) {
        Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
        Map<Integer, List<TopicPartition>> elsewhere = new HashMap<>();
        for (TopicPartition partition : wanted) {
            TopicImage topic = image.topic(partition.topic());
            int leader = image.leaderOf(partition.topic(), partition.partition());
            if (topic != null && leader == nodeId) {
                ofLeader(partitions.find(topic.id(), partition.partition())).ifPresent(end -> ends.put(partition, end));
            } else if (leader != PartitionImage.NO_LEADER) {
                elsewhere.computeIfAbsent(leader, id -> new ArrayList<>()).add(partition);
            }
        }
        if (brokers != null) {
            ask(brokers, elsewhere, ends);
        }
        // A late answer must not change the result between two series.
        return new HashMap<>(ends);
    }

    private static void ask(
            BrokerChannel brokers, Map<Integer, List<TopicPartition>> byLeader, Map<TopicPartition, Long> ends) {
        List<Answer<Boolean>> answers = new ArrayList<>();
        byLeader.forEach((leader, led) -> {
            var answer = new Answer<Boolean>();
            answers.add(answer);
            new EndOffsetQuery(brokers, leader, WAIT_MS_MAX, ends::put).ask(led, answer);
        });
        long deadlineNanos = Answer.deadlineIn(WAIT_MS_MAX);
        answers.forEach(answer -> answer.await(deadlineNanos));
    }

    /** Returns nothing unless the replica leads, and has caught up with its predecessor's high watermark. */
    static OptionalLong ofLeader(@Nullable Partition replica) {
        if (replica == null || !replica.isLeader()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(replica.reads()
                    .latestOffset(IsolationLevel.READ_UNCOMMITTED, Partition.NO_EPOCH)
                    .offset());
        } catch (ApiException leadershipIsChanging) {
            return OptionalLong.empty();
        }
    }
}
