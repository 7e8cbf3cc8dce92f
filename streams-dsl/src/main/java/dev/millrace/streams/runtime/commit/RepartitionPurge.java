package dev.millrace.streams.runtime.commit;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes committed records from repartition topics, which no other application reads and which never expire by time. Sends
 * one request at a time and does not wait for it. Used by one stream thread.
 */
public final class RepartitionPurge {

    private static final Logger LOG = LoggerFactory.getLogger(RepartitionPurge.class);

    private final Set<String> topics;
    private final long intervalMs;
    private final Function<Map<TopicPartition, RecordsToDelete>, KafkaFuture<Void>> deletion;
    /** The start of each partition after the last successful request. */
    private final Map<TopicPartition, Long> beginnings = new HashMap<>();

    private long nextMs = Long.MIN_VALUE;
    private boolean failing;
    private @Nullable Request underWay;

    private record Request(Map<TopicPartition, Long> offsets, KafkaFuture<Void> answer) {}

    /**
     * Creates a purge.
     *
     * @param topics repartition topics, by their names on the broker
     * @param deletion sends a request to the brokers
     */
    public RepartitionPurge(
            Set<String> topics,
            long intervalMs,
            Function<Map<TopicPartition, RecordsToDelete>, KafkaFuture<Void>> deletion) {
        this.topics = topics;
        this.intervalMs = intervalMs;
        this.deletion = deletion;
    }

    public boolean due(long nowMs) {
        return !topics.isEmpty() && nowMs >= nextMs;
    }

    /**
     * Deletes the records below the committed offsets.
     *
     * @param committed committed offsets; other topics' are ignored
     */
    public void purge(long nowMs, Map<TopicPartition, Long> committed) {
        nextMs = nowMs + intervalMs;
        if (!settled()) {
            return;
        }
        var offsets = new HashMap<TopicPartition, Long>();
        committed.forEach((partition, offset) -> {
            if (topics.contains(partition.topic()) && offset > beginnings.getOrDefault(partition, 0L)) {
                offsets.put(partition, offset);
            }
        });
        if (!offsets.isEmpty()) {
            var records = new HashMap<TopicPartition, RecordsToDelete>();
            offsets.forEach((partition, offset) -> records.put(partition, RecordsToDelete.beforeOffset(offset)));
            underWay = new Request(offsets, deletion.apply(records));
        }
    }

    /** Handles the response to the last request, if there is one. */
    private boolean settled() {
        Request request = underWay;
        if (request == null) {
            return true;
        }
        if (!request.answer.isDone()) {
            return false;
        }
        underWay = null;
        request.answer.whenComplete((done, error) -> {
            if (error == null) {
                beginnings.putAll(request.offsets);
            } else if (!failing) {
                LOG.warn(
                        "Committed records of repartition topics can't be deleted, so these topics grow; trying again "
                                + "every {} ms: topics={} error={}",
                        intervalMs,
                        topics,
                        error.toString());
            }
            failing = error != null;
        });
        return true;
    }
}
