package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The written part of a partition.
 *
 * @param next the offset to read next
 * @param timestamp of the record before it; null when the record had none, or when an administrator has set the stored offset
 * @param topicId null if unknown; then only the timestamp distinguishes the topic from another one of the same name
 * @param keyless the digest of the records without a key before the stored offset; null if unknown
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

    /** Returns whether the ids show that the stored offset is of another topic. */
    boolean isOfOtherTopicThan(@Nullable String id) {
        return topicId != null && id != null && !topicId.equals(id);
    }

    /** Returns the offset to start reading at: that of the record before, if it can be recognised. */
    long readFrom() {
        return timestamp == null || next == 0 ? next : next - 1;
    }
}
