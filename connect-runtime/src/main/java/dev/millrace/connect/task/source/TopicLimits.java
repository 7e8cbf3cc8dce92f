package dev.millrace.connect.task.source;

import dev.millrace.connect.task.TaskClock;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.AbstractRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The conditions under which a producer and a topic accept a record.
 *
 * @param requestBytesMax the producer's limit, before compression
 * @param batchBytesMax the topic's limit, after compression
 */
public record TopicLimits(
        long requestBytesMax,
        String compression,
        long batchBytesMax,
        boolean needsKey,
        long pastMsMax,
        long futureMsMax) {

    /** Reads the config of a topic. Missing settings limit nothing. */
    public static TopicLimits of(long requestBytesMax, String compression, Map<String, String> topic) {
        Map<String, String> times =
                "LogAppendTime".equals(topic.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)) ? Map.of() : topic;
        return new TopicLimits(
                requestBytesMax,
                compression,
                limit(topic, TopicConfig.MAX_MESSAGE_BYTES_CONFIG),
                topic.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                limit(times, TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG),
                limit(times, TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG));
    }

    private static long limit(Map<String, String> topic, String name) {
        String value = topic.get(name);
        return value == null ? Long.MAX_VALUE : Long.parseLong(value);
    }

    /** Returns the error that a send would cause, or null. */
    public @Nullable ApiException refusal(ProducerRecord<byte[], byte[]> record, TaskClock clock) {
        if (needsKey && record.key() == null) {
            return new InvalidRecordException("The record has no key, and topic " + record.topic() + " is compacted");
        }
        Long timestamp = record.timestamp();
        long aheadMs = timestamp == null ? 0 : timestamp - clock.nowMs();
        if (aheadMs > futureMsMax || -aheadMs > pastMsMax) {
            return new InvalidTimestampException("Timestamp " + timestamp + " is beyond message.timestamp."
                    + (aheadMs > 0 ? "after" : "before") + ".max.ms of topic " + record.topic());
        }
        Header[] headers = record.headers().toArray();
        int bytes = AbstractRecords.estimateSizeInBytesUpperBound(
                RecordBatch.CURRENT_MAGIC_VALUE, CompressionType.NONE, record.key(), record.value(), headers);
        if (bytes > requestBytesMax) {
            return new RecordTooLargeException(
                    "The record has " + bytes + " bytes, and the producer's max.request.size is " + requestBytesMax);
        }
        if (bytes > batchBytesMax && batchBytes(record, headers) > batchBytesMax) {
            return new RecordTooLargeException("The record has " + bytes + " bytes, and max.message.bytes of topic "
                    + record.topic() + " is " + batchBytesMax);
        }
        return null;
    }

    private int batchBytes(ProducerRecord<byte[], byte[]> record, Header[] headers) {
        return MemoryRecords.withRecords(
                        Compression.of(compression).build(), new SimpleRecord(0, record.key(), record.value(), headers))
                .sizeInBytes();
    }
}
