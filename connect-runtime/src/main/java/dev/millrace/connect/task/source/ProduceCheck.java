package dev.millrace.connect.task.source;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Finds records that the producer or the broker would refuse, before they are sent. A refusal after the send also fails the
 * other records of the batch, and the whole transaction.
 */
public interface ProduceCheck {

    /** Returns the error that a send would cause, or null. */
    @Nullable
    ApiException refusal(ProducerRecord<byte[], byte[]> record);
}
