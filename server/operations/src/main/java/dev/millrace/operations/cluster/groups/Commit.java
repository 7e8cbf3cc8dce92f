package dev.millrace.operations.cluster.groups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The position of a group in a partition.
 *
 * @param lag the coordinator's own count for a share group, whose members acknowledge records out of order
 */
record Commit(long offset, @Nullable Long lag) {
    /** Asks for all positions of groups of one type. */
    static Map<String, KafkaFuture<Map<TopicPartition, Commit>>> request(
            Admin admin, GroupType type, List<String> groups) {
        if (type == GroupType.SHARE) {
            var result = admin.listShareGroupOffsets(each(groups, group -> new ListShareGroupOffsetsSpec()));
            return each(
                    groups,
                    group -> result.partitionsToOffsetInfo(group)
                            .thenApply(found -> convert(
                                    found,
                                    info -> new Commit(
                                            info.startOffset(), info.lag().orElse(null)))));
        }
        var result = admin.listConsumerGroupOffsets(each(groups, group -> new ListConsumerGroupOffsetsSpec()));
        return each(
                groups,
                group -> result.partitionsToOffsetAndMetadata(group)
                        .thenApply(found -> convert(found, committed -> new Commit(committed.offset(), null))));
    }

    private static <T> Map<String, T> each(List<String> groups, Function<String, T> value) {
        return groups.stream().collect(Collectors.toMap(group -> group, value));
    }

    private static <T> Map<TopicPartition, Commit> convert(
            Map<TopicPartition, T> found, Function<T, Commit> conversion) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        found.forEach((partition, position) -> {
            if (position != null) {
                commits.put(partition, conversion.apply(position));
            }
        });
        commits.values().removeIf(commit -> commit.offset() < 0);
        return commits;
    }
}
