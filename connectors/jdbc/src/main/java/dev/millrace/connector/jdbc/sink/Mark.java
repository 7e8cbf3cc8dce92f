package dev.millrace.connector.jdbc.sink;

import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The written part of a partition.
 *
 * @param next the offset to read next
 * @param timestamp of the record before it, which distinguishes a topic from another one of the same name; null when the
 *     record had none, or when an administrator has set the mark
 */
record Mark(long next, @Nullable Long timestamp) {

    static Mark after(SinkRecord record) {
        return new Mark(record.originalKafkaOffset() + 1, record.timestamp());
    }

    /** Returns the offset to start reading at: that of the record before, if it can be recognised. */
    long readFrom() {
        return timestamp == null || next == 0 ? next : next - 1;
    }
}
