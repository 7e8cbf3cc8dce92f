package dev.millrace.console.records.read;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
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

    /** An estimate of the memory that a record takes beside its bytes. */
    private static final long RECORD_BYTES = 200;

    long bytes() {
        return match == null ? 0 : bytes(match);
    }

    static long bytes(ConsumerRecord<byte[], byte[]> record) {
        long bytes = RECORD_BYTES + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        for (Header header : record.headers()) {
            bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
