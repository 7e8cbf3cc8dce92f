package dev.millrace.console.graph;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.ReadableTopics;
import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.cluster.topics.TopicSummary;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the committed records of small topics, in the background. Offsets include the markers of transactions, so one dead
 * letter would appear as two. Any thread.
 */
public final class RecordCounts {

    private static final Logger LOG = LoggerFactory.getLogger(RecordCounts.class);
    static final long OFFSETS_MAX = 10_000;
    private static final long BYTES_MAX = 4 << 20;

    /** Each dead letter has a stack trace. */
    private static final long QUEUE_BYTES_MAX = 64 << 20;

    private static final int TOPICS_MAX = 5_000;

    /** The remaining topics wait for the next turn, since other snapshots share the thread. */
    private static final Duration TURN = Duration.ofSeconds(2);

    /**
     * @param exact false for an estimate from the offsets
     * @param ofTable whether the topic is compacted. An exact count is then of its rows, and an estimate of their changes.
     */
    public record Count(long records, boolean exact, boolean ofTable) {}

    private record Counted(long offsets, long records) {}

    /** @param isRead false if only the topic's kind is wanted */
    private record Wanted(long offsets, boolean isRead) {}

    private final Map<String, Object> settings;
    private final ClusterClient client;
    private final ReadableTopics readable;
    private final SettledCounts settled;
    private final Map<String, Counted> counted = new ConcurrentHashMap<>();

    private final Map<String, Boolean> compacted = new ConcurrentHashMap<>();
    private final Map<String, Wanted> wanted = new ConcurrentHashMap<>();

    private final Snapshot<Boolean> counting;

    public RecordCounts(SharedCluster cluster, Map<String, Object> consumerSettings, String workerGroup) {
        settings = new HashMap<>(consumerSettings);
        client = cluster.client();
        readable = new ReadableTopics(cluster.client());
        settled = new SettledCounts(cluster, settings, readable, workerGroup);
        counting = cluster.snapshot(this::countWanted);
    }

    /** Returns a topic's records, or the pending dead letters of these parts in it; null while they are unknown. */
    public @Nullable Count of(TopicSummary topic, List<String> rejecters, Deadline deadline) {
        Count all = of(topic, !rejecters.isEmpty());
        if (all == null || all.records() == 0 || rejecters.isEmpty()) {
            return all;
        }
        Long done = settled.of(topic.name(), rejecters, deadline);
        return done == null ? null : new Count(Math.max(0, all.records() - done), all.exact(), false);
    }

    /** Returns at once. A topic is counted when it has stopped growing, and a queue also before. */
    private @Nullable Count of(TopicSummary topic, boolean isQueue) {
        Long offsets = topic.records();
        if (offsets == null) {
            return null;
        }
        boolean isTable = compacted.getOrDefault(topic.name(), false);
        Counted last = counted.get(topic.name());
        if (offsets == 0 || (last != null && last.offsets() == offsets)) {
            return new Count(offsets == 0 ? 0 : requireNonNull(last).records(), true, isTable);
        }
        long bytes = Objects.requireNonNullElse(topic.sizeBytes(), isQueue ? 0 : Long.MAX_VALUE);
        boolean isRead = offsets <= OFFSETS_MAX
                && (isQueue
                        ? bytes <= QUEUE_BYTES_MAX
                        : bytes <= BYTES_MAX && Objects.equals(topic.recordsPerSecond(), 0.0));
        if (isRead || !compacted.containsKey(topic.name())) {
            wanted.put(topic.name(), new Wanted(offsets, isRead));
            counting.get(Deadline.after(Duration.ZERO));
        }
        if (isQueue && isRead) {
            // An estimate would show the markers of settled letters as pending ones.
            return last == null ? null : new Count(last.records(), false, false);
        }
        boolean grown = !isTable && last != null && last.offsets() < offsets;
        return new Count(grown ? requireNonNull(last).records() + offsets - last.offsets() : offsets, false, isTable);
    }

    private boolean countWanted() {
        if (compacted.size() > TOPICS_MAX) {
            compacted.clear();
            counted.clear();
        }
        Deadline turn = Deadline.after(TURN);
        List<String> asked = List.copyOf(wanted.keySet());
        Set<String> topics = readable.among(asked, turn);
        asked.stream().filter(topic -> !topics.contains(topic)).forEach(wanted::remove);
        if (topics.isEmpty()) {
            return true;
        }
        try (BoundedReader reader = BoundedReader.committed(settings)) {
            for (String topic : topics) {
                Wanted next = requireNonNull(wanted.remove(topic));
                boolean isTable = isCompacted(topic);
                compacted.put(topic, isTable);
                if (next.isRead()) {
                    counted.put(topic, new Counted(next.offsets(), count(reader, topic, next.offsets(), isTable)));
                }
                if (turn.hasPassed()) {
                    break;
                }
            }
            return true;
        } catch (KafkaException e) {
            readable.onFailure(e);
            LOG.debug("Topics keep their estimates: error={}", e.toString());
            return false;
        }
    }

    private boolean isCompacted(String topic) {
        try {
            return Setting.onlyCompacts(Setting.ofTopic(client, topic));
        } catch (ClusterException e) {
            LOG.debug("A topic counts as one of events: topic={} error={}", topic, e.toString());
            return false;
        }
    }

    private static long count(BoundedReader reader, String topic, long offsets, boolean isTable) {
        var records = new AtomicLong();
        Map<ByteBuffer, Boolean> hasRow = new HashMap<>();
        reader.read(topic, record -> {
            if (isTable && record.key() != null) {
                hasRow.put(ByteBuffer.wrap(record.key()), record.value() != null);
            }
            return records.incrementAndGet() <= offsets;
        });
        return isTable ? Collections.frequency(hasRow.values(), true) : records.get();
    }
}
