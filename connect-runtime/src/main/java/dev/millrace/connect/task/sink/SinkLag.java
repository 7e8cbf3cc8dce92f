package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.whole.SinkBuffers;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the lag of a sink task from the end offsets that its consumer knows. Never waits. Task's thread only. */
final class SinkLag {

    private static final Logger LOG = LoggerFactory.getLogger(SinkLag.class);
    private static final long INTERVAL_MS = 500;

    private final Consumer<byte[], byte[]> consumer;
    private final TaskCounters counters;
    private final SinkBuffers buffers;
    private long nextMs;
    private boolean hasJoined;

    SinkLag(Consumer<byte[], byte[]> consumer, TaskCounters counters, SinkBuffers buffers) {
        this.buffers = buffers;
        this.consumer = consumer;
        this.counters = counters;
    }

    /** Notes an assignment. Before the first one, the lag is unknown. */
    void onAssigned() {
        hasJoined = true;
        nextMs = 0;
    }

    /** Measures the lag if it is due, including the records that are read but not delivered. */
    void update(long nowMs, int undelivered) {
        if (nowMs < nextMs) {
            return;
        }
        nextMs = nowMs + INTERVAL_MS;
        requestEndOffsets(consumer.paused());
        long sum = undelivered;
        boolean known = hasJoined;
        for (TopicPartition partition : consumer.assignment()) {
            OptionalLong lag = consumer.currentLag(partition);
            known &= lag.isPresent();
            long held = buffers.firstHeld(partition);
            sum += Math.max(0, lag.orElse(0) + (held < 0 ? 0 : SinkInput.position(consumer, partition, held) - held));
        }
        counters.lag(known ? sum : -1);
    }

    /** Paused partitions are not fetched, so their end offsets need a request. A later poll receives the response. */
    private void requestEndOffsets(Set<TopicPartition> paused) {
        if (paused.isEmpty()) {
            return;
        }
        try {
            consumer.endOffsets(paused, Duration.ZERO);
        } catch (KafkaException e) {
            LOG.debug("End offsets not requested: partitions={} error={}", paused, e.toString());
        }
    }
}
