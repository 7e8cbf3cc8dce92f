package dev.millrace.connect.task.sink;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a sink task subscribed to all topics that match a pattern. By itself a consumer looks for new topics and partitions
 * every five minutes; a repeated subscription makes it look at once, without waiting and without a rebalance if nothing is new.
 * Each look lists the whole cluster, so the interval grows with the cluster. Task's thread only.
 */
final class PatternSubscription {

    private static final Logger LOG = LoggerFactory.getLogger(PatternSubscription.class);

    private static final long INTERVAL_MS_MIN = 1_000;
    private static final long INTERVAL_MS_MAX = 30_000;

    /** Sets the interval, so that a task reads the metadata of at most 2,000 partitions a second, some 100 KB. */
    private static final int PARTITIONS_PER_MS = 2;

    /** Lengthens the interval for each assigned partition while none are added, since each refresh makes the consumer check them all. */
    private static final long MS_PER_ASSIGNED = 10;

    private static final long SETTLED_INTERVAL_MS_MAX = 20_000;

    private static final long COUNT_INTERVAL_MS = 300_000;
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(2);

    private final Consumer<byte[], byte[]> consumer;
    private final Pattern topics;
    private final ConsumerRebalanceListener listener;
    private long intervalMs = INTERVAL_MS_MIN;
    private int assigned;
    private long assignedAtMs;
    private long nextMs;
    private long nextCountMs;

    PatternSubscription(Consumer<byte[], byte[]> consumer, Pattern topics, ConsumerRebalanceListener listener) {
        this.consumer = consumer;
        this.topics = topics;
        this.listener = listener;
    }

    void update(long nowMs) {
        if (nowMs < nextMs) {
            return;
        }
        if (nowMs >= nextCountMs) {
            nextCountMs = nowMs + COUNT_INTERVAL_MS;
            adaptInterval();
        }
        if (consumer.assignment().size() != assigned) {
            assigned = consumer.assignment().size();
            assignedAtMs = nowMs;
        }
        long settledMs = Math.min(Math.min(nowMs - assignedAtMs, SETTLED_INTERVAL_MS_MAX), assigned * MS_PER_ASSIGNED);
        nextMs = nowMs + Math.max(intervalMs, settledMs);
        try {
            consumer.subscribe(topics, listener);
        } catch (WakeupException e) {
            LOG.trace("Woken while subscribing, as the task stops");
        }
    }

    private void adaptInterval() {
        try {
            long partitions = consumer.listTopics(COUNT_TIMEOUT).values().stream()
                    .mapToLong(List::size)
                    .sum();
            intervalMs = Math.max(INTERVAL_MS_MIN, Math.min(INTERVAL_MS_MAX, partitions / PARTITIONS_PER_MS));
        } catch (TimeoutException | WakeupException e) {
            LOG.debug("Partitions not counted, the interval stays: error={}", e.toString());
        }
    }
}
