package dev.millrace.connect.worker.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Counts the offsets after a consumer group's commits. A partition without a commit counts from its start. Never waits. */
public record GroupLag(Admin admin, String group) {
    public CompletableFuture<Long> in(Predicate<String> topics) {
        return admin.listTopics()
                .names()
                .toCompletionStage()
                .thenCompose(names -> admin.describeTopics(
                                names.stream().filter(topics).toList())
                        .allTopicNames()
                        .toCompletionStage())
                .thenCompose(found -> count(found.values()))
                .toCompletableFuture();
    }

    /** Counts in the topics for which the group has commits. Fails if it has none, since its topics are then unknown. */
    public CompletableFuture<Long> inCommittedTopics() {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .toCompletionStage()
                .thenCompose(committed -> committed.isEmpty()
                        ? CompletableFuture.<Long>failedFuture(new GroupIdNotFoundException(group + " has no commits"))
                        : in(topic -> committed.keySet().stream()
                                .anyMatch(partition -> partition.topic().equals(topic))))
                .toCompletableFuture();
    }

    private CompletionStage<Long> count(Collection<TopicDescription> topics) {
        var committed = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .toCompletionStage();
        var read = AdminAnswers.offsets(admin, topics, OffsetSpec.earliest())
                .toCompletionStage()
                .thenCombine(committed, GroupLag::positions);
        return AdminAnswers.offsets(admin, topics, OffsetSpec.latest())
                .toCompletionStage()
                .thenCombine(read, (ends, positions) -> ends.entrySet().stream()
                        .mapToLong(
                                end -> Math.max(0, end.getValue().offset() - positions.getOrDefault(end.getKey(), 0L)))
                        .sum());
    }

    private static Map<TopicPartition, Long> positions(
            Map<TopicPartition, ListOffsetsResultInfo> starts, Map<TopicPartition, OffsetAndMetadata> committed) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        starts.forEach((partition, start) -> {
            OffsetAndMetadata commit = committed.get(partition);
            positions.put(partition, Math.max(start.offset(), commit == null ? 0 : commit.offset()));
        });
        return positions;
    }
}
