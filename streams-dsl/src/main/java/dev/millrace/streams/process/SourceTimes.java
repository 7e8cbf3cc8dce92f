package dev.millrace.streams.process;

import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.WatermarkPlan;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Carries a record's source time through repartition topics: the event time that its input partition had reached when it was read. An operator that
 * waits for a watermark judges by that time whether the record is late, so the verdict does not depend on the speed of other partitions. Only
 * a record that may be late gets the header.
 */
final class SourceTimes {

    static final String HEADER = "__streams.source.time";

    private final WatermarkPlan plan;
    private final Map<String, LongUnaryOperator> lateFromMs = new HashMap<>();

    SourceTimes(WatermarkPlan plan) {
        this.plan = plan;
    }

    /** Returns the headers to write with a record that is behind its source time. The given ones may be changed. */
    @Nullable
    Headers addTo(@Nullable Headers headers, String topic, long timestampMs, long sourceTimeMs) {
        LongUnaryOperator rule = lateFromMs.get(topic);
        if (rule == null) {
            rule = plan.lateFromMs(topic);
            lateFromMs.put(topic, rule);
        }
        if (sourceTimeMs < rule.applyAsLong(timestampMs)) {
            return headers;
        }
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(sourceTimeMs).array();
        return (headers == null ? new RecordHeaders() : headers).add(HEADER, value);
    }

    /** Returns the origin of a record in a repartition topic, without the header; null if the record has none. */
    static @Nullable Origin read(ConsumerRecord<byte[], byte[]> record, long timestampMs) {
        Header header = record.headers().lastHeader(HEADER);
        if (header == null) {
            return null;
        }
        Headers others = new RecordHeaders(record.headers()).remove(HEADER);
        return new Origin(
                record, others, timestampMs, ByteBuffer.wrap(header.value()).getLong());
    }
}
