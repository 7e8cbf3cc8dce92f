package dev.millrace.streams.runtime;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Compares the committed offsets of an application with the ends of topics. Any thread. */
final class GroupOffsets {

    private final String applicationId;
    private final Admin admin;

    GroupOffsets(String applicationId, Admin admin) {
        this.applicationId = applicationId;
        this.admin = admin;
    }

    /** Returns whether the application has committed all records of these topics, or they have none. */
    boolean drained(Set<String> topics) throws InterruptedException {
        return hasReached(topics, offsetsOf(committed()));
    }

    static Map<TopicPartition, Long> offsetsOf(Map<TopicPartition, OffsetAndMetadata> committed) {
        var offsets = new HashMap<TopicPartition, Long>();
        committed.forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    /** Returns the offsets that the application's instances have committed. */
    Map<TopicPartition, OffsetAndMetadata> committed() throws InterruptedException {
        var committed = new HashMap<>(
                TopicSetup.await(admin.listConsumerGroupOffsets(applicationId).partitionsToOffsetAndMetadata()));
        committed.values().removeIf(Objects::isNull);
        return committed;
    }

    /** Returns the ends of all partitions of the topics, including open transactions. */
    Map<TopicPartition, Long> ends(Set<String> topics) throws InterruptedException {
        return offsets(partitions(topics), OffsetSpec.latest());
    }

    boolean hasReached(Set<String> topics, Map<TopicPartition, Long> reached) throws InterruptedException {
        Map<TopicPartition, Long> ahead = ends(topics);
        ahead.entrySet().removeIf(end -> reached.getOrDefault(end.getKey(), 0L) >= end.getValue());
        return ahead.isEmpty() || hasExpired(ahead);
    }

    /** Returns whether the log of each partition starts at or after its given end. */
    private boolean hasExpired(Map<TopicPartition, Long> ends) throws InterruptedException {
        Map<TopicPartition, Long> beginnings = offsets(ends.keySet(), OffsetSpec.earliest());
        return ends.entrySet().stream().allMatch(end -> beginnings.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    Set<TopicPartition> partitions(Set<String> topics) throws InterruptedException {
        Map<String, TopicDescription> described =
                TopicSetup.await(admin.describeTopics(topics).allTopicNames());
        var partitions = new HashSet<TopicPartition>();
        described.forEach((topic, description) -> description
                .partitions()
                .forEach(partition -> partitions.add(new TopicPartition(topic, partition.partition()))));
        return partitions;
    }

    private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec spec)
            throws InterruptedException {
        var wanted = new HashMap<TopicPartition, OffsetSpec>();
        partitions.forEach(partition -> wanted.put(partition, spec));
        ListOffsetsResult result = admin.listOffsets(wanted, new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED));
        var offsets = new HashMap<TopicPartition, Long>();
        for (TopicPartition partition : partitions) {
            offsets.put(
                    partition,
                    TopicSetup.await(result.partitionResult(partition)).offset());
        }
        return offsets;
    }
}
