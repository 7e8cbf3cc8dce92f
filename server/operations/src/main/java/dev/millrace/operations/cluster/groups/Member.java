package dev.millrace.operations.cluster.groups;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group.
 *
 * @param instanceId the {@code group.instance.id} of a static member
 * @param assignment its partitions by topic
 */
public record Member(
        String id, @Nullable String instanceId, String clientId, String host, Map<String, List<Integer>> assignment) {

    static Member of(
            String id, Optional<String> instanceId, String clientId, String host, Collection<TopicPartition> assigned) {
        return new Member(
                id,
                instanceId.orElse(null),
                clientId,
                host.replaceFirst("^/", ""),
                assigned.stream()
                        .sorted(Comparator.comparingInt(TopicPartition::partition))
                        .collect(Collectors.groupingBy(
                                TopicPartition::topic,
                                TreeMap::new,
                                Collectors.mapping(TopicPartition::partition, Collectors.toList()))));
    }
}
