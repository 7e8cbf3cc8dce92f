package dev.millrace.connect.task.sink;

import dev.millrace.connect.whole.SinkBuffers;
import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.consumer.BlockCollector;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects {@link SinkBuffers} to a sink's consumer. Task's thread only. */
final class SinkInput implements SinkBuffers.Input {

    private static final Logger LOG = LoggerFactory.getLogger(SinkInput.class);

    /** The timeout for looking up offsets. It is shorter than the time that a task has to stop. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Consumer<byte[], byte[]> consumer;
    private final PausedPartitions pauses;
    private final SinkPorts ports;
    private @Nullable Consumer<byte[], byte[]> reader;
    private @Nullable BlockCollector blocks;

    SinkInput(Consumer<byte[], byte[]> consumer, PausedPartitions pauses, SinkPorts ports) {
        this.consumer = consumer;
        this.pauses = pauses;
        this.ports = ports;
    }

    /** Makes the consumer return its records in blocks, where the client's version allows it. Call it before the first poll. */
    void fetchBlocks(boolean forColumns) {
        blocks = ClientInternals.areKnown() ? BlockCollector.installIn(consumer) : null;
        if (blocks != null && forColumns && !ports.limitsPolls()) {
            blocks.setPollRecordsMax(ColumnarSinkRecords.SIZE_MAX);
        }
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> unwrap(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        return blocks == null ? records : blocks.unwrap(partition, records);
    }

    void close() {
        if (blocks != null) {
            blocks.close();
        }
        consumer.close();
    }

    /** Returns a consumer's position without waiting for it. */
    static long position(Consumer<?, ?> consumer, TopicPartition partition, long otherwise) {
        try {
            return consumer.position(partition, Duration.ZERO);
        } catch (TimeoutException | WakeupException e) {
            return otherwise;
        }
    }

    @Override
    public long position(TopicPartition partition) {
        return position(consumer, partition, -1);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
    }

    @Override
    public boolean isPaused(TopicPartition partition) {
        return pauses.isPausedByConnector(partition);
    }

    /** Asks a second consumer. The sink's own would return the last stable offsets, which lag while a commit's markers are under way. */
    @Override
    public @Nullable Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions) {
        if (reader == null) {
            reader = ports.uncommittedReader().get();
        }
        if (!reader.assignment().equals(partitions)) {
            reader.assign(partitions); // A consumer caches the leaders of assigned partitions only.
        }
        try {
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions, TIMEOUT);
            return ends.size() == partitions.size() ? ends : null;
        } catch (TimeoutException e) {
            LOG.warn("The ends of the input are not known yet: error={}", e.toString());
            return null;
        }
    }
}
