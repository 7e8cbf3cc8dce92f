package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.Ranges;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Compares the positions of groups with the present ends of their partitions. */
final class Lags {
    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Ranges ranges;
    private final Set<Unread> withoutRecords;

    /**
     * Reads the ends after the commits, so that no commit lies beyond its end.
     *
     * @param assigned further partitions, without a commit
     */
    Lags(
            ClusterClient client,
            MarkerProbe probe,
            Collection<Map<TopicPartition, Commit>> commits,
            Set<TopicPartition> assigned) {
        List<TopicDescription> topics = client.describe(
                Stream.concat(commits.stream().flatMap(group -> group.keySet().stream()), assigned.stream())
                        .map(TopicPartition::topic)
                        .collect(Collectors.toSet()));
        topics.forEach(topic -> topicIds.put(topic.name(), topic.topicId()));
        ranges = Ranges.read(client, topics);
        List<Unread> unread = commits.stream()
                .flatMap(group -> group.entrySet().stream())
                .flatMap(commit -> unread(commit.getKey(), commit.getValue()).stream())
                .toList();
        Set<Node> answering = topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition ->
                                ranges.of(new TopicPartition(topic.name(), partition.partition())) != null))
                .map(TopicPartitionInfo::leader)
                .collect(Collectors.toSet());
        withoutRecords = probe.withoutRecords(unread, answering, client.deadline());
    }

    /** Returns the partitions of one of the groups, without those of deleted topics. */
    List<GroupPartition> of(Map<TopicPartition, Commit> commits, Map<TopicPartition, String> readers) {
        return Stream.concat(commits.keySet().stream(), readers.keySet().stream())
                .distinct()
                .filter(partition -> topicIds.containsKey(partition.topic()))
                .sorted(ORDER)
                .map(partition -> {
                    Commit commit = commits.get(partition);
                    Ranges.Range range = ranges.of(partition);
                    return new GroupPartition(
                            partition.topic(),
                            partition.partition(),
                            commit == null ? null : commit.offset(),
                            range == null ? null : range.start(),
                            range == null ? null : range.end(),
                            commit == null ? null : lag(partition, commit),
                            readers.get(partition));
                })
                .toList();
    }

    private @Nullable Long lag(TopicPartition partition, Commit commit) {
        return unread(partition, commit)
                .map(unread ->
                        withoutRecords.contains(unread) ? 0L : commit.lag() == null ? unread.size() : commit.lag())
                .orElse(null);
    }

    /** Records that retention has deleted are no lag. */
    private Optional<Unread> unread(TopicPartition partition, Commit commit) {
        Ranges.Range range = ranges.of(partition);
        Uuid topicId = topicIds.get(partition.topic());
        return range == null || topicId == null
                ? Optional.empty()
                : Optional.of(new Unread(topicId, partition, Math.max(commit.offset(), range.start()), range.end()));
    }
}
