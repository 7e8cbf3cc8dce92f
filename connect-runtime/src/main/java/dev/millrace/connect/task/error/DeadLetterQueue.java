package dev.millrace.connect.task.error;

import dev.millrace.connect.task.TaskCounters;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Writes a sink's failed records to a topic as they were consumed, with the error in headers if configured (KIP-298).
 * Thread-safe.
 */
public final class DeadLetterQueue implements ErrorReporter {

    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final boolean withContext;
    private final TaskCounters counters;
    private final UnaryOperator<String> hide;

    /** Creates a queue that passes error texts through {@code hide}, which removes secrets. */
    public DeadLetterQueue(
            Producer<byte[], byte[]> producer,
            String topic,
            boolean withContext,
            TaskCounters counters,
            UnaryOperator<String> hide) {
        this.hide = hide;
        this.producer = producer;
        this.topic = topic;
        this.withContext = withContext;
        this.counters = counters;
    }

    @Override
    public CompletableFuture<Void> report(FailedRecord failed) {
        ConsumerRecord<byte[], byte[]> consumed = failed.consumed();
        if (consumed == null) {
            return CompletableFuture.completedFuture(null); // A source has no consumed record to write.
        }
        Headers headers = new RecordHeaders(consumed.headers().toArray());
        if (withContext) {
            ErrorHeaders.add(headers, ErrorHeaders.TOPIC, consumed.topic());
            ErrorHeaders.add(headers, ErrorHeaders.PARTITION, consumed.partition());
            ErrorHeaders.add(headers, ErrorHeaders.OFFSET, consumed.offset());
            ErrorHeaders.addFailure(headers, failed, hide);
        }
        Long timestamp = consumed.timestamp() < 0 ? null : consumed.timestamp();
        var written = new CompletableFuture<Void>();
        producer.send(
                new ProducerRecord<>(topic, null, timestamp, consumed.key(), consumed.value(), headers),
                (metadata, error) -> {
                    if (error == null) {
                        counters.deadLetters(1);
                        written.complete(null);
                    } else {
                        written.completeExceptionally(error);
                    }
                });
        return written;
    }
}
