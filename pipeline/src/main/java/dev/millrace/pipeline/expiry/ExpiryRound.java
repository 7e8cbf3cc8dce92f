package dev.millrace.pipeline.expiry;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks once at the topics of a {@link Scope}. It gives those of sources their kind, and makes a table of each whose rows have keys. Of events, it deletes those that the
 * broker's default retention would have deleted, as far as all sinks and jobs have read them. A failure keeps the records. Tables with positions get a compaction lag.
 */
record ExpiryRound(
        ClusterAdmin cluster,
        TopicKindClient kinds,
        Scope scope,
        @Nullable Positions positions) {

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryRound.class);

    /** Returns the shortest retention among the topics of events. */
    OptionalLong run(long nowMs) {
        List<String> written = cluster.topics().stream().filter(scope::writes).toList();
        Map<String, Long> retentionMs = new HashMap<>();
        // Plain connectors need no right to read the settings of their topics.
        kinds.settings(written, (topic, e) -> LOG.debug("Kind not known: topic={} error={}", topic, e.getMessage()))
                .forEach((topic, settings) -> {
                    if (holdsEvents(topic, settings) && settings.defaultRetentionMs() >= 0) {
                        retentionMs.put(topic, settings.defaultRetentionMs());
                    }
                });
        if (!retentionMs.isEmpty()) {
            delete(expired(retentionMs, nowMs));
        }
        return retentionMs.values().stream().mapToLong(Long::longValue).min();
    }

    private boolean holdsEvents(String topic, TopicKindClient.Settings settings) {
        Optional<TopicKind> present = TopicKind.of(settings.own());
        try {
            Optional<TopicKind> wanted = (TopicKind.isOpenIn(settings.own()) ? scope.kindOf(topic) : present)
                    .map(kind -> scope.forReaders(topic, kinds.resolve(topic, kind)));
            if (wanted.isPresent() && !wanted.equals(present)) {
                kinds.change(topic, wanted.get());
                LOG.info("Changed topic {} to {}", topic, wanted.get().effect());
            }
            if (wanted.equals(Optional.of(TopicKind.TABLE))
                    && positions != null
                    && positions.kindOf(topic) != Positions.Kind.PLAIN) {
                kinds.delayCompaction(topic, settings);
            }
            return wanted.filter(TopicKind::expires).isPresent();
        } catch (KafkaException e) {
            keeps(topic, e);
            return false;
        }
    }

    /** Returns the first offset to keep, for each partition that has records before it. */
    private Map<TopicPartition, Long> expired(Map<String, Long> retentionMs, long nowMs) {
        List<TopicPartition> partitions = ClusterAdmin.partitionsOf(
                answers(cluster.client().describeTopics(retentionMs.keySet()).topicNameValues())
                        .values());
        Map<TopicPartition, Long> starts = offsets(partitions, partition -> OffsetSpec.earliest());
        // The ends come first: a record that arrives after them is not taken for an old one.
        Map<TopicPartition, Long> ends = offsets(partitions, partition -> OffsetSpec.latest());
        Map<TopicPartition, Long> young = offsets(
                partitions,
                partition -> OffsetSpec.forTimestamp(
                        Math.max(0, nowMs - requireNonNull(retentionMs.get(partition.topic())))));
        Map<TopicPartition, Long> old = new HashMap<>();
        young.forEach((partition, first) -> old.put(partition, first < 0 ? ends.getOrDefault(partition, 0L) : first));
        old.entrySet().removeIf(keep -> keep.getValue() <= starts.getOrDefault(keep.getKey(), Long.MAX_VALUE));
        if (!old.isEmpty()) {
            Readers readers = readers();
            old.replaceAll((partition, first) -> Math.min(first, readers.needed(partition)));
            old.entrySet().removeIf(keep -> keep.getValue() <= requireNonNull(starts.get(keep.getKey())));
        }
        return old;
    }

    private Map<TopicPartition, Long> offsets(
            List<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> which) {
        var result = cluster.client()
                .listOffsets(
                        partitions.stream().collect(Collectors.toMap(partition -> partition, which)),
                        new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
        return answers(partitions.stream()
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> result.partitionResult(partition).thenApply(found -> found.offset()))));
    }

    private Readers readers() {
        Map<Subscriber, Map<TopicPartition, Long>> committed = new HashMap<>();
        for (Subscriber reader : scope.readers()) {
            try {
                committed.put(reader, cluster.committed(reader.group()));
            } catch (KafkaException e) {
                keeps("the input of " + reader.label(), e);
                committed.put(reader, Map.of());
            }
        }
        return new Readers(committed);
    }

    private void delete(Map<TopicPartition, Long> before) {
        if (!before.isEmpty()) {
            answers(cluster.client()
                            .deleteRecords(before.entrySet().stream()
                                    .collect(Collectors.toMap(
                                            Map.Entry::getKey, keep -> RecordsToDelete.beforeOffset(keep.getValue()))))
                            .lowWatermarks())
                    .forEach((partition, deleted) -> LOG.debug(
                            "Deleted the events that all parts have read: partition={} before={}",
                            partition,
                            deleted.lowWatermark()));
        }
    }

    /** Returns the answers that come, so that one topic's failure does not hold up the others. */
    private static <K, V> Map<K, V> answers(Map<K, KafkaFuture<V>> asked) {
        Map<K, V> answers = new HashMap<>();
        asked.forEach((subject, answer) -> {
            try {
                answers.put(subject, Futures.get(answer, "expire its events"));
            } catch (KafkaException e) {
                keeps(String.valueOf(subject), e);
            }
        });
        return answers;
    }

    private static void keeps(String subject, KafkaException cause) {
        LOG.warn("Old records stay in {}, will try again: error={}", subject, cause.getMessage());
    }
}
