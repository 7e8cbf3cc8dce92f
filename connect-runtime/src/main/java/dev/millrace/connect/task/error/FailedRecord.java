package dev.millrace.connect.task.error;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.Stage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * A failed record and the reason.
 *
 * @param executing the plugin class that failed
 * @param consumed the consumed record; null in a source
 * @param source the record that the connector returned; null in a sink
 */
public record FailedRecord(
        TaskId task,
        Stage stage,
        Class<?> executing,
        Throwable error,
        @Nullable ConsumerRecord<byte[], byte[]> consumed,
        @Nullable SourceRecord source) {}
