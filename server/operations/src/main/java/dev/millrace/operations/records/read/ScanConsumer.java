package dev.millrace.operations.records.read;

import static org.apache.kafka.clients.consumer.ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.FETCH_MAX_BYTES_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ISOLATION_LEVEL_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_POLL_RECORDS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.METADATA_MAX_AGE_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.RETRY_BACKOFF_MS_CONFIG;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** A consumer for scans. Its polls are bounded in bytes, however well the batches are compressed. One thread. */
public final class ScanConsumer extends KafkaConsumer<byte[], byte[]> {

    private final PollBudget budget;

    /**
     * Creates the consumer.
     *
     * @param settings include those of {@link #settings}
     * @param partBytesMax a larger key or value is cut to its start; the record keeps its serialized size
     */
    public ScanConsumer(Map<String, Object> settings, int partBytesMax) {
        this(settings, new PollBudget(partBytesMax));
    }

    private ScanConsumer(Map<String, Object> settings, PollBudget budget) {
        super(settings, budget, budget);
        this.budget = budget;
    }

    /** Returns the settings for scans. The consumer has no group, and creates no topic. */
    public static Map<String, Object> settings(boolean uncommitted, int fetchBytes) {
        return Map.of(
                ISOLATION_LEVEL_CONFIG,
                uncommitted ? "read_uncommitted" : "read_committed",
                ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ENABLE_AUTO_COMMIT_CONFIG,
                false,
                // Retention may delete the records at a scan's position.
                AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                // A fetch that waits at the end of one partition holds up the next fetch from its broker.
                FETCH_MAX_WAIT_MS_CONFIG,
                5,
                FETCH_MAX_BYTES_CONFIG,
                fetchBytes,
                MAX_PARTITION_FETCH_BYTES_CONFIG,
                Math.min(fetchBytes, 512 << 10),
                // Bounds the records that a poll decompresses in vain, after its budget is spent.
                MAX_POLL_RECORDS_CONFIG,
                200,
                // Each change of the topic waits this long for its metadata.
                RETRY_BACKOFF_MS_CONFIG,
                10,
                METADATA_MAX_AGE_CONFIG,
                10_000);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        budget.renew();
        return budget.admitted(super.poll(timeout), this::seek);
    }
}
