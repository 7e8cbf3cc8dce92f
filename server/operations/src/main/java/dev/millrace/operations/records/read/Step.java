package dev.millrace.operations.records.read;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A range of a partition's offsets that has been read: one record that matches, or a gap without any.
 *
 * @param to the first offset after the range
 * @param timestamp of the match, or of the gap's last record in the direction of the scan
 */
record Step(
        long from,
        long to,
        long timestamp,
        Tally tally,
        @Nullable ConsumerRecord<byte[], byte[]> match) {

    /** Estimates of the memory that a record and a header take beside their bytes. */
    private static final long RECORD_BYTES = 200;

    private static final long HEADER_BYTES = 80;

    long bytes() {
        return match == null ? 0 : bytes(match);
    }

    static long bytes(ConsumerRecord<byte[], byte[]> record) {
        return RECORD_BYTES + length(record.key()) + length(record.value()) + bytes(record.headers());
    }

    static long bytes(Headers headers) {
        long bytes = 0;
        for (Header header : headers) {
            bytes += HEADER_BYTES + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(byte @Nullable [] part) {
        return part == null ? 0 : part.length;
    }
}
