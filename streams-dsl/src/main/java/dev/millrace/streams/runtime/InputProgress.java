package dev.millrace.streams.runtime;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.progress.Backfills;
import dev.millrace.streams.process.progress.WatermarkTracker;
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

/** Asks the brokers how much of its input an application has processed, over all instances. */
public final class InputProgress {

    private final Engine engine;
    private final Admin admin;

    public InputProgress(Engine engine, Admin admin) {
        this.engine = engine;
        this.admin = admin;
    }

    /**
     * Returns whether all input is processed and committed. The ends are those for {@code read_uncommitted} consumers:
     * committed input behind an open transaction may still be unread.
     *
     * <p>Offsets are requested before the ends. So the results of all input below the committed offsets are below the ends
     * of the repartition topics; if those ends are committed as well, no record is on its way between sub-topologies.
     *
     * <p>The rows that an added operator has yet to receive count as input, and so do results that wait for a watermark. Expired and deleted records count as processed. Of the global tables, only those of this instance are known.
     *
     * @throws org.apache.kafka.common.errors.ApiException if the brokers don't answer
     */
    public boolean drained() throws InterruptedException {
        Set<String> topics = TopicSetup.externalInputs(engine.topics, admin);
        topics.addAll(engine.topics.repartitionTopics());
        Map<TopicPartition, OffsetAndMetadata> committed = committed();
        return !awaitsBackfill(committed)
                && hasReached(topics, offsetsOf(committed))
                && hasReached(engine.topics.globalTopics(), engine.globalOffsets)
                && hasReleasedResults(committed);
    }

    /** Returns whether no result waits for a watermark that is still to come. */
    private boolean hasReleasedResults(Map<TopicPartition, OffsetAndMetadata> committed) throws InterruptedException {
        WatermarkPlan plan = engine.watermarkPlan;
        if (!plan.delaysResults()) {
            return true;
        }
        Set<TopicPartition> partitions = partitions(plan.topics());
        return !plan.withPartitionsOf(partitions).delaysResults()
                || WatermarkTracker.areSettled(plan, committed, partitions);
    }

    /** Returns whether an added operator has yet to receive some rows of its table. */
    boolean awaitsBackfill(Map<TopicPartition, OffsetAndMetadata> committed) {
        return engine.topics instanceof InternalTopics own && !Backfills.areCommitted(own, committed);
    }

    /** Returns whether the application has committed all records of these topics, or they have none. */
    boolean drained(Set<String> topics) throws InterruptedException {
        return hasReached(topics, offsetsOf(committed()));
    }

    private static Map<TopicPartition, Long> offsetsOf(Map<TopicPartition, OffsetAndMetadata> committed) {
        var offsets = new HashMap<TopicPartition, Long>();
        committed.forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    /** Returns the offsets that the application's instances have committed. */
    Map<TopicPartition, OffsetAndMetadata> committed() throws InterruptedException {
        var committed = new HashMap<>(TopicSetup.await(
                admin.listConsumerGroupOffsets(engine.settings.applicationId()).partitionsToOffsetAndMetadata()));
        committed.values().removeIf(Objects::isNull);
        return committed;
    }

    /** Returns the ends of all partitions of the topics, including open transactions. */
    Map<TopicPartition, Long> ends(Set<String> topics) throws InterruptedException {
        return offsets(partitions(topics), OffsetSpec.latest());
    }

    private boolean hasReached(Set<String> topics, Map<TopicPartition, Long> reached) throws InterruptedException {
        Map<TopicPartition, Long> ahead = ends(topics);
        ahead.entrySet().removeIf(end -> reached.getOrDefault(end.getKey(), 0L) >= end.getValue());
        return ahead.isEmpty() || hasExpired(ahead);
    }

    /** Returns whether the log of each partition starts at or after its given end. */
    private boolean hasExpired(Map<TopicPartition, Long> ends) throws InterruptedException {
        Map<TopicPartition, Long> beginnings = offsets(ends.keySet(), OffsetSpec.earliest());
        return ends.entrySet().stream().allMatch(end -> beginnings.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    private Set<TopicPartition> partitions(Set<String> topics) throws InterruptedException {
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
