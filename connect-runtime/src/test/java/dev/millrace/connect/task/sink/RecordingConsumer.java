package dev.millrace.connect.task.sink;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Remembers the last committed offsets, which a closed {@link MockConsumer} no longer returns. Refuses commits on request.
 */
final class RecordingConsumer extends MockConsumer<byte[], byte[]> {

    final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    KafkaException commitFailure;
    Duration lastPoll;

    RecordingConsumer() {
        super("earliest");
    }

    @Override
    public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        lastPoll = timeout;
        return super.poll(timeout);
    }

    /** Returns nothing, like a real consumer that may not wait. */
    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return Map.of();
    }

    @Override
    public synchronized void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (commitFailure != null) {
            throw commitFailure;
        }
        committed.putAll(offsets);
        super.commitSync(offsets);
    }
}
