package dev.millrace.console.graph;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.deadletter.SettledLetters;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.ReadableTopics;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the replayed, outdated and discarded letters of queues, in the background. Any thread. */
final class SettledCounts {

    private static final Logger LOG = LoggerFactory.getLogger(SettledCounts.class);
    private static final int QUEUES_MAX = 1_000;

    /** Letters expire, and their marks don't. */
    private static final Duration VALIDITY = Duration.ofMinutes(1);

    /** @param marks the offsets of each replay topic */
    private record Counted(Map<String, Long> marks, long letters, Deadline validity) {}

    private final SharedCluster cluster;
    private final Map<String, Object> settings;
    private final String workerGroup;
    private final ReadableTopics readable;
    private final Map<String, Counted> counted = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Long>> wanted = new ConcurrentHashMap<>();
    private final Snapshot<Boolean> counting;

    SettledCounts(SharedCluster cluster, Map<String, Object> settings, ReadableTopics readable, String workerGroup) {
        this.cluster = cluster;
        this.workerGroup = workerGroup;
        this.settings = settings;
        this.readable = readable;
        counting = cluster.snapshot(this::countWanted);
    }

    /** Returns the last count for the queue of these parts; null before the first. */
    @Nullable
    Long of(String queue, List<String> parts, Deadline deadline) {
        Map<String, Long> marks = new HashMap<>();
        cluster.topics()
                .rows(
                        parts.stream()
                                .map(part -> ReplayRecords.topic(workerGroup, part))
                                .toList(),
                        deadline)
                .forEach((name, topic) -> marks.put(name, Objects.requireNonNullElse(topic.records(), 0L)));
        if (marks.isEmpty()) {
            return 0L;
        }
        Counted last = counted.get(queue);
        if (last == null || !last.marks().equals(marks) || last.validity().hasPassed()) {
            wanted.put(queue, marks);
            counting.get(Deadline.after(Duration.ZERO));
        }
        return last == null ? null : last.letters();
    }

    private boolean countWanted() {
        if (counted.size() > QUEUES_MAX) {
            counted.clear();
        }
        for (String queue : List.copyOf(wanted.keySet())) {
            Map<String, Long> marks = requireNonNull(wanted.remove(queue));
            counted.put(
                    queue,
                    new Counted(
                            marks,
                            count(queue, readable.among(marks.keySet(), SharedCluster.deadline())),
                            Deadline.after(VALIDITY)));
        }
        return true;
    }

    private long count(String queue, Set<String> replayTopics) {
        try (var reader = BoundedReader.committed(settings)) {
            return replayTopics.isEmpty()
                    ? 0
                    : SettledLetters.count(reader, cluster.client().describe(queue), replayTopics);
        } catch (KafkaException e) {
            readable.onFailure(e);
            LOG.debug("Settled letters count as pending: topic={} error={}", queue, e.toString());
            return 0;
        }
    }
}
