package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.ReadableTopics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether unread offsets hold any committed record. The marker of a transaction and aborted records take offsets
 * too, so a group that has read everything of a transactional topic may stay behind its end. Only a fetch shows that; its
 * result is kept, since a log does not change below its end. Any thread.
 */
final class MarkerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(MarkerProbe.class);

    /** A longer lag counts as real without a fetch. */
    private static final long LAG_MAX = 10_000;

    /** The last offsets of a partition, which usually hold a record: the last one may be a marker. */
    private static final long TAIL = 2;

    private static final int PARTITIONS_KEPT_MAX = 50_000;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration CLOSE = Duration.ofMillis(100);

    /** The settings of a consumer that fetches little, and never waits for new records. */
    private static final Map<String, Object> SETTINGS = Map.of(
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed",
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "none",
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
            false,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            0,
            ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
            4 << 20,
            ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
            64 << 10,
            // Each poll visits all partitions, so it should take all that a fetch has brought.
            ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
            10_000,
            // JMX would register the metrics of each partition.
            ConsumerConfig.METRIC_REPORTER_CLASSES_CONFIG,
            "");

    /** The known contents of a partition: its last record that was seen, and a range without records. */
    private record Contents(Uuid topicId, long recordAt, long emptyFrom, long emptyEnd) {}

    private final Map<String, Object> settings;
    private final ReadableTopics readable;
    private final Map<TopicPartition, Contents> known = new ConcurrentHashMap<>();

    MarkerProbe(ClusterClient client, Map<String, Object> consumerSettings) {
        readable = new ReadableTopics(client);
        settings = new HashMap<>(consumerSettings);
        settings.putAll(SETTINGS);
    }

    /**
     * Returns the ranges that are found to hold no committed record by the deadline.
     *
     * @param brokers that have just answered. One of the user's addresses may be silent, and would use up the time.
     */
    Set<Unread> withoutRecords(Collection<Unread> ranges, Set<Node> brokers, Deadline deadline) {
        if (known.size() > PARTITIONS_KEPT_MAX) {
            known.clear();
        }
        // The tail is fetched first: it costs one batch, and a record there decides for the whole range.
        Set<Unread> open = ranges.stream()
                .filter(this::needsFetch)
                .flatMap(range -> Stream.of(range, range.last(TAIL)))
                .collect(Collectors.toCollection(HashSet::new));
        Set<String> topics = readable.among(
                open.stream().map(range -> range.partition().topic()).collect(Collectors.toSet()), deadline);
        open.removeIf(range -> !topics.contains(range.partition().topic()));
        if (!open.isEmpty()) {
            fetchAll(open, brokers, deadline);
        }
        return ranges.stream().filter(this::isEmpty).collect(Collectors.toSet());
    }

    private void fetchAll(Set<Unread> open, Set<Node> brokers, Deadline deadline) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                brokers.stream()
                        .map(broker -> Utils.formatAddress(broker.host(), broker.port()))
                        .toList());
        var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try {
            while (!open.isEmpty() && !deadline.hasPassed()) {
                // A record after the furthest group's position decides for all groups of the partition.
                Map<TopicPartition, Unread> furthest = open.stream()
                        .collect(Collectors.toMap(
                                Unread::partition, range -> range, (a, b) -> a.from() >= b.from() ? a : b));
                furthest.values().forEach(open::remove);
                fetch(consumer, furthest, deadline);
                open.removeIf(range -> !needsFetch(range));
            }
        } catch (KafkaException e) {
            // The user may lack the right to read, or retention has passed the position. The offsets then count as lag.
            readable.onFailure(e);
            LOG.debug("Lag includes transaction markers: error={}", e.toString());
        } finally {
            consumer.close(CloseOptions.timeout(CLOSE));
        }
    }

    private void fetch(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Unread> open, Deadline deadline) {
        consumer.assign(List.copyOf(open.keySet()));
        consumer.resume(open.keySet());
        open.forEach((partition, range) -> consumer.seek(partition, range.from()));
        Map<TopicPartition, Long> stableEnds = consumer.endOffsets(open.keySet(), deadline.left());
        while (!open.isEmpty() && !deadline.hasPassed()) {
            ConsumerRecords<byte[], byte[]> fetched = consumer.poll(POLL);
            for (Unread range : List.copyOf(open.values())) {
                TopicPartition partition = range.partition();
                List<ConsumerRecord<byte[], byte[]>> records = fetched.records(partition);
                long reached = records.isEmpty()
                        ? consumer.position(partition, deadline.left())
                        : records.get(0).offset();
                // An open transaction follows the stable end. It may yet commit, so it counts as lag.
                if (!records.isEmpty() || reached >= Math.min(range.end(), stableEnds.getOrDefault(partition, 0L))) {
                    remember(range, reached, !records.isEmpty());
                    consumer.pause(Set.of(partition));
                    open.remove(partition);
                }
            }
        }
    }

    /** Notes that a range has no record before an offset. */
    private void remember(Unread range, long reached, boolean isRecord) {
        Contents before = contents(range);
        long recordAt = isRecord ? Math.max(before.recordAt(), reached) : before.recordAt();
        known.put(
                range.partition(),
                reached >= range.end()
                        ? new Contents(range.topicId(), recordAt, range.from(), reached)
                        : new Contents(range.topicId(), recordAt, before.emptyFrom(), before.emptyEnd()));
    }

    private boolean needsFetch(Unread range) {
        return range.size() > 0
                && range.size() <= LAG_MAX
                && range.from() > contents(range).recordAt()
                && !isEmpty(range);
    }

    private boolean isEmpty(Unread range) {
        Contents contents = contents(range);
        return contents.emptyFrom() <= range.from() && range.end() <= contents.emptyEnd();
    }

    private Contents contents(Unread range) {
        Contents contents = known.get(range.partition());
        return contents != null && contents.topicId().equals(range.topicId())
                ? contents
                : new Contents(range.topicId(), -1, 0, 0);
    }
}
