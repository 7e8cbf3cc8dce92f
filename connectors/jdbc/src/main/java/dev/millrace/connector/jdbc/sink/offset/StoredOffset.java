package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The offset that the sink stores in its target for a partition, with the facts that identify the topic.
 *
 * @param next the offset to read next
 * @param timestamp of the record before {@code next}; null if the record had none, or if the offset was set or reset without writing a record
 * @param topicId null if unknown; then only the timestamp distinguishes the topic from another one of the same name
 * @param keyless the digest of the written records without a key; null if unknown
 */
record StoredOffset(
        long next,
        @Nullable Long timestamp,
        @Nullable String topicId,
        @Nullable RecordDigest keyless) {

    static StoredOffset at(long next) {
        return new StoredOffset(next, null, null, null);
    }

    static StoredOffset after(SinkRecord record) {
        return new StoredOffset(record.originalKafkaOffset() + 1, record.timestamp(), null, null);
    }

    StoredOffset with(@Nullable String topicId, @Nullable RecordDigest keyless) {
        return new StoredOffset(next, timestamp, topicId, keyless);
    }

    /** Returns whether this offset was stored for a topic with another id. An unknown id counts as the same. */
    boolean isOfOtherTopicThan(@Nullable String id) {
        return topicId != null && id != null && !topicId.equals(id);
    }

    /** Returns the offset to start reading at. If the last written record's timestamp is known, reading starts at that record, to check that it is the same. */
    long readFrom() {
        return timestamp == null || next == 0 ? next : next - 1;
    }
}
