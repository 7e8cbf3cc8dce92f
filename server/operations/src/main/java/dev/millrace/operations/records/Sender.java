package dev.millrace.operations.records;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.format.Draft;
import dev.millrace.operations.records.format.RecordEncoder;
import dev.millrace.operations.records.read.Partitions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;

/** Sends records to a topic that exists. It owns its producer. One thread. */
public final class Sender implements AutoCloseable {

    /** Above the usual limits of topics, so that the topic's own limit decides. */
    public static final int RECORD_BYTES_MAX = 16 << 20;

    private final Producer<byte[], byte[]> producer;
    private final Partitions partitions;
    private final RecordEncoder encoder;

    public Sender(Producer<byte[], byte[]> producer, Partitions partitions, RecordEncoder encoder) {
        this.producer = producer;
        this.partitions = partitions;
        this.encoder = encoder;
    }

    /** Returns the settings of a producer that keeps the order, and gives up a record after a time. */
    public static Map<String, Object> settings(Duration timeout) {
        int timeoutMs = (int) timeout.toMillis();
        return Map.of(
                ProducerConfig.ACKS_CONFIG,
                "all",
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
                true,
                ProducerConfig.LINGER_MS_CONFIG,
                5,
                ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
                RECORD_BYTES_MAX,
                ProducerConfig.MAX_BLOCK_MS_CONFIG,
                timeoutMs,
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                timeoutMs / 2,
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                timeoutMs);
    }

    /**
     * Checks and encodes a record, and sends nothing.
     *
     * @throws RequestRefusedException with the part that is wrong
     */
    public ProducerRecord<byte[], byte[]> prepare(Draft draft) {
        if (draft.partition() != null) {
            partitions.require(draft.partition());
        }
        return encoder.encode(draft);
    }

    /** Returns a future that completes, on the producer's thread, when all replicas in sync have the record. */
    public CompletableFuture<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
        var result = new CompletableFuture<RecordMetadata>();
        producer.send(record, (place, failure) -> {
            if (failure == null) {
                result.complete(place);
            } else {
                result.completeExceptionally(explained(failure));
            }
        });
        return result;
    }

    private static RuntimeException explained(Exception failure) {
        if (failure instanceof RecordTooLargeException) {
            return RequestRefusedException.badRequest(
                    "the record is too large: shorten it, or raise the topic's max.message.bytes");
        }
        if (failure instanceof TimeoutException) {
            return new NetworkException(
                    "the brokers have not acknowledged the record in time, and may still store it: check the topic");
        }
        var refusal = RequestRefusedException.badRequest("the brokers refuse the record: " + failure.getMessage());
        refusal.initCause(failure);
        return refusal;
    }

    /** Waits for the answers to all records. */
    @Override
    public void close() {
        producer.close();
    }
}
