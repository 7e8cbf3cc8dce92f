package dev.millrace.streams.kafka.metrics;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Counts the records of one topic at a source or sink node, and their bytes as Kafka Streams does. The task's thread only. */
public final class Traffic {

    /** The timestamp, the offset and the partition. */
    private static final int POSITION_BYTES = Long.BYTES + Long.BYTES + Integer.BYTES;

    final String node;
    final String topic;
    final boolean consumed;

    /** The counts since the last publication. */
    long records;

    long bytes;

    private final int fixedBytes;

    Traffic(String node, String topic, boolean consumed) {
        this.node = node;
        this.topic = topic;
        this.consumed = consumed;
        this.fixedBytes = POSITION_BYTES + Utils.utf8Length(topic);
    }

    public void add(int keyBytes, int valueBytes, @Nullable Headers headers) {
        records++;
        bytes += (long) fixedBytes + keyBytes + valueBytes;
        if (headers != null) {
            for (Header header : headers.toArray()) {
                bytes += Utils.utf8Length(header.key()) + (header.value() == null ? 0 : header.value().length);
            }
        }
    }
}
